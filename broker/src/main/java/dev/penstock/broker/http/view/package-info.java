/** What keys with the scopes {@code view} and {@code monitor} get of each response. */
@NullMarked
package dev.penstock.broker.http.view;

import org.jspecify.annotations.NullMarked;
