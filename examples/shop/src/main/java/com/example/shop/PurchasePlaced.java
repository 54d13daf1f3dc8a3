package com.example.shop;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The event of a new purchase.
 *
 * @param customer null for a guest
 */
@NullMarked
record PurchasePlaced(long purchase, @Nullable String customer) {}
