/** What a node reports of itself to the other nodes: values without behaviour. */
@NullMarked
package dev.penstock.broker.base.status;

import org.jspecify.annotations.NullMarked;
