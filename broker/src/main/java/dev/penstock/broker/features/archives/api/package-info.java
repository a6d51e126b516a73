/** The routes of fills. */
@NullMarked
package dev.penstock.broker.features.archives.api;

import org.jspecify.annotations.NullMarked;
