/** Events as clients see them: reads them from the log and renders them. */
@NullMarked
package dev.penstock.broker.engine.events;

import org.jspecify.annotations.NullMarked;
