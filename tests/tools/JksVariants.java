// SPDX-License-Identifier: Apache-2.0
//
// Makes variants of keytool's k.jks and rsa.jks in the current folder, for tests/stores.sh.
// keytool would need a run for each entry, and it can't write version 1.

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.FileOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.MessageDigest;

class JksVariants {
    static final String PASSWORD = "secret1";

    static KeyStore.PrivateKeyEntry entry(String file, String keyPassword) throws Exception {
        KeyStore store = KeyStore.getInstance(new File(file), PASSWORD.toCharArray());
        return (KeyStore.PrivateKeyEntry) store.getEntry(store.aliases().nextElement(),
            new KeyStore.PasswordProtection(keyPassword.toCharArray()));
    }

    // The last key has lastPassword.
    static void write(String file, String password, String lastPassword,
        KeyStore.PrivateKeyEntry... keys) throws Exception {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        for (int i = 0; i < keys.length; i++)
            store.setKeyEntry("key" + i, keys[i].getPrivateKey(),
                (i == keys.length - 1 ? lastPassword : password).toCharArray(),
                keys[i].getCertificateChain());
        try (FileOutputStream out = new FileOutputStream(file)) {
            store.store(out, password.toCharArray());
        }
    }

    // Version 1 has no type before each certificate.
    static void writeVersion1(String from, String to) throws Exception {
        String all = Files.readString(Path.of(from), StandardCharsets.ISO_8859_1);
        byte[] body = all.substring(0, all.length() - 20).replace("\0\5X.509", "")
            .getBytes(StandardCharsets.ISO_8859_1);
        body[7] = 1;
        MessageDigest sum = MessageDigest.getInstance("SHA-1");
        sum.update(PASSWORD.getBytes(StandardCharsets.UTF_16BE));
        sum.update("Mighty Aphrodite".getBytes(StandardCharsets.US_ASCII));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(body);
        out.write(sum.digest(body));
        Files.write(Path.of(to), out.toByteArray());
    }

    public static void main(String[] args) throws Exception {
        KeyStore.PrivateKeyEntry ec = entry("k.jks", PASSWORD), rsa = entry("rsa.jks", "secret2");
        String unicode = "p\u00e4\u20ac\ud83d\ude00", latin1 = "p\u00c3\u00a4";

        write("none.jks", PASSWORD, PASSWORD);
        write("unicode.jks", unicode, unicode, ec);
        write("latin1.jks", latin1, latin1, ec);
        write("several.jks", PASSWORD, PASSWORD, rsa, ec, rsa);
        write("mixed.jks", PASSWORD, "secret2", ec, rsa);
        writeVersion1("k.jks", "version1.jks");
    }
}
