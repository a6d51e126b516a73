package dev.penstock.broker.engine.delivery;

/**
 * The optimisations of delivery that an operator can switch off. No promise depends on them.
 *
 * @param grantsWithAppends whether waiting receives are served in the entry of a new batch; see {@link AppendGrants}
 */
public record DeliveryPolicies(boolean grantsWithAppends) {

    public static final DeliveryPolicies ALL = new DeliveryPolicies(true);
}
