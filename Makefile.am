# SPDX-License-Identifier: Apache-2.0
# One non-recursive makefile. A layer is a static archive.
# Each layer, and each folder of tests, lists its files in its own local.mk.
ACLOCAL_AMFLAGS = -I m4

AM_CPPFLAGS = -DHAVE_CONFIG_H -I$(top_builddir) -I$(top_srcdir)/include -I$(top_srcdir) \
	-include base/banned.h
# Without contraction, each processor rounds alike, and so makes the same plan.
AM_CFLAGS = -std=gnu23 -ffp-contract=off $(WARN_CFLAGS) $(SAN_CFLAGS) $(JANSSON_CFLAGS) $(PCRE2_CFLAGS) $(OPENSSL_CFLAGS) $(SASL_CFLAGS) $(CURL_CFLAGS) $(RDKAFKA_CFLAGS) $(CMOCKA_CFLAGS)
AM_LDFLAGS = $(SAN_CFLAGS)

# ---- layers, from the bottom up -------------------------------------------
noinst_LIBRARIES = libbase.a libcore.a libwire.a libview.a libio.a libapp.a libbatch.a libui.a

include src/base/local.mk
include src/core/local.mk
include src/wire/local.mk
include src/view/local.mk
include src/io/local.mk
include src/app/local.mk
include src/batch/local.mk
include ui/local.mk
libui_a_CFLAGS = $(AM_CFLAGS) $(NCURSES_CFLAGS)

# A layer with the layers and libraries below it.
BASE_LIBS = libbase.a $(JANSSON_LIBS) $(CRYPTO_LIBS) $(UNISTRING_LIBS)
CORE_LIBS = libcore.a $(BASE_LIBS) $(PCRE2_LIBS)
# The loader searches libraries in this order, and at each start it looks up thousands of OpenSSL's symbols.
IO_LIBS = libio.a libwire.a $(OPENSSL_LIBS) $(CORE_LIBS) $(ZOOKEEPER_LIBS) $(RDKAFKA_LIBS) $(SASL_LIBS)
APP_LIBS = libapp.a libview.a $(IO_LIBS)

# ---- the program ------------------------------------------------------------
bin_PROGRAMS = kafops
kafops_SOURCES = src/main.c
kafops_LDADD = libbatch.a libui.a $(APP_LIBS) $(NCURSES_LIBS)
# The commit is in a header of its own, which changes only with the commit: then main.c alone is compiled again.
src/main.$(OBJEXT): commit.h
commit.h: FORCE
	@printf '#define KAFOPS_COMMIT "%s"\n' "$$(sh $(srcdir)/scripts/commit $(srcdir))" >$@.new
	@if cmp -s $@.new $@; then rm -f $@.new; else mv $@.new $@; fi
FORCE:
.PHONY: FORCE
CLEANFILES = commit.h $(EXTRA_PROGRAMS) $(EXTRA_LIBRARIES)

# ---- the recording of `kafops demo`, and the pictures -----------------------
nodist_libapp_a_SOURCES = demo_trace.c
CLEANFILES += demo_trace.c
demo_traces = src/app/demo/shop.trace src/app/demo/billing.trace src/app/demo/logs.trace src/app/demo/lab.trace
demo_trace.c: $(demo_traces)
	@for trace in $(demo_traces); do \
		echo "const char demo_trace_$$(basename $$trace .trace)[] =" && \
		sed 's/[\\"?]/\\&/g; s/.*/"&\\n"/' $(srcdir)/$$trace && echo ';' || exit; \
	done >$@.new
	@mv $@.new $@
# The newest Kafka with ZooKeeper also reports the size of its disks.
update-demo:
	$(srcdir)/scripts/demo --kafka 3.9.1 --record $(srcdir)/src/app/demo/shop.trace
	KAFOPS=$(abs_builddir)/kafops $(srcdir)/scripts/demo-clusters $(srcdir)/src/app/demo
	$(MAKE) $(AM_MAKEFLAGS) update-pictures
update-pictures: kafops$(EXEEXT)
	KAFOPS=$(abs_builddir)/kafops $(srcdir)/scripts/pictures $(srcdir)/pictures
update-tutorial:
	GENERATE=1 bash $(srcdir)/tests/install/demo.sh console
.PHONY: update-demo update-pictures update-tutorial

# ---- packages ---------------------------------------------------------------
EXTRA_DIST = README README.md CONTRIBUTING.md pictures LICENSE $(demo_traces) src/core/deletion/rules.md \
	src/core/cluster/rules.md scripts .ci/run .clang-format .clang-tidy .python-version
# A tarball has no git history, so the commit is in a file there.
# The tarball also gets all of tests/, without what a build in the source folder leaves there.
dist-hook:
	sh $(srcdir)/scripts/commit $(srcdir) >$(distdir)/COMMIT
	printf '%s\n' '*.[oa]' .deps .dirstamp __pycache__ $(EXTRA_PROGRAMS) | \
		tar -C $(srcdir) -X - -cf - tests | tar -C $(distdir) -xf -
# In a git checkout: the tarball has every committed file.
distcheck-hook:
	@test ! -e $(srcdir)/.git || ! git -C $(srcdir) ls-files ':!.git*' | while read -r file; do \
		test -e "$(distdir)/$$file" || echo "$$file is not in the tarball. List it in a local.mk."; \
	done | grep .

examplesdir = $(docdir)/examples
dist_examples_DATA = contrib/kafops-alerts.yml contrib/kafops-recorder.service contrib/kafops-strimzi-pod.yml

require-deb:
	@$(srcdir)/scripts/require deb
require-release:
	@$(srcdir)/scripts/require release
require-image:
	@$(srcdir)/scripts/require image
.PHONY: require-deb require-release require-image

# One file for hosts where nothing can be installed. It needs glibc, no older than that of the system it is built on.
EXTRA_PROGRAMS = kafops-portable
kafops_portable_SOURCES = src/main.c src/io/net/portable.c src/io/net/portable_kerberos.c
kafops_portable_LDFLAGS = $(AM_LDFLAGS) -static-libgcc -s
kafops_portable_LDADD = libbatch.a libui.a libapp.a libview.a libio.a libwire.a libcore.a libbase.a $(PORTABLE_LIBS)
needs_libraries = { echo 'make $@ needs static libraries. Debian: apt-get install liblz4-dev libzstd-dev zlib1g-dev' >&2; exit 1; }
# This target and release wait for kafops, so that `make -j all portable` builds no object twice at once.
portable: kafops$(EXEEXT)
	@$(MAKE) $(AM_MAKEFLAGS) kafops-portable$(EXEEXT) || $(needs_libraries)
	@echo "kafops-portable is ready. It needs glibc $$(objdump -T kafops-portable$(EXEEXT) | \
		sed -n 's/.*GLIBC_\([0-9.]*\).*/\1/p' | sort -uV | tail -n 1) or later."
.PHONY: portable

# The portable program with glibc built in. `make release` packs it with the installed data files.
EXTRA_PROGRAMS += kafops-static
kafops_static_SOURCES = $(kafops_portable_SOURCES) src/io/static.c
kafops_static_LDFLAGS = $(kafops_portable_LDFLAGS) -static-pie -Wl,--wrap=dlopen,--wrap=__libc_dlopen_mode,-Map=kafops-static.map
kafops_static_LDADD = $(kafops_portable_LDADD)
# scripts/arm64 sets CROSS_MACHINE, and CROSS_EMULATOR for the programs that the build runs.
release_name = $(distdir)-linux-$${CROSS_MACHINE:-$$(uname -m)}
CLEANFILES += kafops-static.map $(release_name).tar.gz $(release_name).tar.gz.sha256
release: require-release kafops$(EXEEXT)
	@$(MAKE) $(AM_MAKEFLAGS) kafops-static$(EXEEXT)
	@rm -rf $(release_name)
	@$(MAKE) $(AM_MAKEFLAGS) install-data DESTDIR="$$(pwd)/$(release_name)" \
		datadir=/share mandir=/share/man docdir=/share/doc/kafops >/dev/null
	@install -D kafops-static$(EXEEXT) $(release_name)/bin/kafops
	@$(INSTALL_DATA) $(srcdir)/README.md $(srcdir)/LICENSE $(release_name)/share/doc/kafops
	@$(srcdir)/scripts/licenses kafops-static.map $(release_name)/share/doc/kafops/licenses
	@tar --sort=name --owner=0 --group=0 --mode=go=rX --remove-files -czf $(release_name).tar.gz $(release_name)
	@sha256sum $(release_name).tar.gz >$(release_name).tar.gz.sha256
	@echo "Ignore the linker's warnings about shared libraries at runtime. This program loads none."
	@echo "$(release_name).tar.gz and its checksum are ready."
.PHONY: release

# The files of the release as a container image, in an OCI archive.
CLEANFILES += $(release_name).oci.tar
image: require-image release
	@$(srcdir)/scripts/image $(release_name).tar.gz $(release_name).oci.tar
	@echo "$(release_name).oci.tar is ready."
.PHONY: image

# The Debian package, built from the files of the source tarball. Needs debhelper and the packages in debian/control.
# The tests don't run again: that is what `make check` is for.
EXTRA_DIST += debian/changelog debian/control debian/copyright debian/docs debian/rules debian/source/format
deb: require-deb distdir
	@grep -q '^kafops ($(PACKAGE_VERSION)' $(srcdir)/debian/changelog || \
		{ echo 'debian/changelog has another version than configure.ac: $(PACKAGE_VERSION)' >&2; exit 1; }
	rm -rf deb && $(MKDIR_P) deb && mv $(distdir) deb/
	cd deb/$(distdir) && env -u MAKEFLAGS -u MFLAGS DEB_BUILD_OPTIONS=nocheck dpkg-buildpackage -Pnocheck -b -us -uc
	@echo "The package is ready. Install it with: apt-get install $$(ls "$$(pwd)"/deb/kafops_*.deb)"
.PHONY: deb

# ---- completion, made from the program's tables -----------------------------
noinst_PROGRAMS = man/completion
man_completion_SOURCES = man/completion.c
man_completion_LDADD =
bashcompletiondir = $(datadir)/bash-completion/completions
zshcompletiondir = $(datadir)/zsh/site-functions
fishcompletiondir = $(datadir)/fish/vendor_completions.d
nodist_bashcompletion_DATA = completion/kafops
nodist_zshcompletion_DATA = completion/_kafops
nodist_fishcompletion_DATA = completion/kafops.fish
CLEANFILES += $(nodist_bashcompletion_DATA) $(nodist_zshcompletion_DATA) $(nodist_fishcompletion_DATA)
completion/kafops: man/completion$(EXEEXT)
	@$(MKDIR_P) completion && $(CROSS_EMULATOR) man/completion$(EXEEXT) bash >$@.new && mv $@.new $@
completion/_kafops: man/completion$(EXEEXT)
	@$(MKDIR_P) completion && $(CROSS_EMULATOR) man/completion$(EXEEXT) zsh >$@.new && mv $@.new $@
completion/kafops.fish: man/completion$(EXEEXT)
	@$(MKDIR_P) completion && $(CROSS_EMULATOR) man/completion$(EXEEXT) fish >$@.new && mv $@.new $@

# ---- manual -----------------------------------------------------------------
dist_man_MANS = man/kafops.1 man/kafops-config.5 man/kafops-events.5 man/kafops-journal.5 man/kafops-output.5 man/kafops-run.5
dist_doc_DATA = NEWS doc/deletion-rules.md doc/kafka-in-zookeeper.md doc/kraft.md doc/reassignment.md \
	doc/connecting.md doc/everyday.md doc/groups.md doc/harm.md doc/install.md doc/monitoring.md doc/production.md doc/rescue.md doc/disks.md doc/runs.md doc/speed.md doc/without-zookeeper.md \
	doc/brokers.md doc/clusters.md doc/events.md doc/stuck-moves.md doc/topics.md \
	doc/tutorial.md doc/tutorial-deletion.svg doc/tutorial-fault.svg doc/tutorial-plan.svg
noinst_PROGRAMS += man/docgen
man_docgen_SOURCES = man/docgen.c
man_docgen_LDADD = libui.a $(APP_LIBS) $(NCURSES_LIBS)
check-docs: man/docgen$(EXEEXT)
	@man/docgen$(EXEEXT) $(srcdir)/man/kafops.1 | diff -u $(srcdir)/man/kafops.1 - || \
		{ echo "man/kafops.1 is not what the tables say: make update-docs" >&2; exit 1; }
update-docs: man/docgen$(EXEEXT)
	man/docgen$(EXEEXT) $(srcdir)/man/kafops.1 >man/kafops.1.new
	cmp -s man/kafops.1.new $(srcdir)/man/kafops.1 || cp man/kafops.1.new $(srcdir)/man/kafops.1
	rm -f man/kafops.1.new
update-examples: kafops$(EXEEXT)
	GENERATE=1 top_builddir=$(abs_builddir) bash $(srcdir)/tests/peer/340-the-manual-shows-real-output.sh
.PHONY: check-docs update-docs update-examples

# ---- tests ------------------------------------------------------------------
# A program in test_programs needs no more lines if it has one source file of the
# same name and uses only io and the layers below.
test_programs =
EXTRA_PROGRAMS += $(test_programs)
LDADD = $(IO_LIBS)
# For a program that includes ZooKeeper's header itself.
ZOOKEEPER_TEST_CPPFLAGS = $(AM_CPPFLAGS) -DTHREADED

include tests/bench/local.mk
include tests/e2e/local.mk
include tests/fuzz/local.mk
include tests/lib/local.mk
include tests/model/local.mk
include tests/peer/local.mk
include tests/sim/local.mk
include tests/tools/local.mk
include tests/unit/local.mk

if HAVE_CMOCKA
test-programs: all-am $(test_programs)
else
test-programs:
	@echo 'The tests need cmocka (Debian: libcmocka-dev). Install it and run configure again.' >&2; exit 1
endif
# The suites or tests of `make check`, and the targets that they need. scripts/check runs more.
CHECK = sources logic corpus
CHECK_TARGETS = test-programs corpus-programs
check-local: $(CHECK_TARGETS)
	$(srcdir)/tests/run --build . $(CHECK)
clean-local:
	rm -rf logs

# With Kafka's classes: needs a JDK, and the jars of the sandbox.
update-vectors:
	bash $(srcdir)/tests/wire/update
.PHONY: test-programs update-vectors
