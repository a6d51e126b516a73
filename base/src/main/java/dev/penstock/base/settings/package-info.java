/** How a setting is defined, and the settings of sources, which both the configuration and the replicator use. */
@NullMarked
package dev.penstock.base.settings;

import org.jspecify.annotations.NullMarked;
