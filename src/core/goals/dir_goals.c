/* SPDX-License-Identifier: Apache-2.0 */
#include "planner.h"
void goal_add(struct planner *pl)
{
	plan_report(
		pl->plan, NULL, SEVERITY_ERROR, "unsupported", "This goal isn't implemented yet.");
}
void goal_spread_leaders(struct planner *pl)
{
	plan_report(
		pl->plan, NULL, SEVERITY_ERROR, "unsupported", "This goal isn't implemented yet.");
}
void goal_move_dirs(struct planner *pl)
{
	plan_report(
		pl->plan, NULL, SEVERITY_ERROR, "unsupported", "This goal isn't implemented yet.");
}
