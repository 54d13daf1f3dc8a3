package com.example.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;

@Entity
class Purchase {
  @Id
  @GeneratedValue(strategy = GenerationType.IDENTITY)
  Long id;

  String item;
  int quantity;

  /** The user who has bought it; null for a guest. */
  String customer;

  /** The id of the task that writes the invoice. */
  String billing;

  /** The id of the task that delivers the purchase, or null. */
  String delivery;

  /** How far its delivery is, or null. */
  String status;
}
