/** The settings of groups and sources. Each has one definition for the API, OpenAPI, the command line and the manual. */
@NullMarked
package dev.penstock.broker.engine.settings;

import org.jspecify.annotations.NullMarked;
