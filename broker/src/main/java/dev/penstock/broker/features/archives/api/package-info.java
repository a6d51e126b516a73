/** The routes of fills, and of the tables of an archive. */
@NullMarked
package dev.penstock.broker.features.archives.api;

import org.jspecify.annotations.NullMarked;
