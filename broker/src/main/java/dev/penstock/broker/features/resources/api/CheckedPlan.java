package dev.penstock.broker.features.resources.api;

import dev.penstock.broker.features.resources.Plan;
import dev.penstock.broker.features.resources.Problem;
import java.util.List;

/**
 * A plan with all its problems.
 *
 * @param warnings what the user may not expect, but does not prevent the changes
 */
record CheckedPlan(Plan plan, List<Problem> warnings, ResourceRequests requests) {}
