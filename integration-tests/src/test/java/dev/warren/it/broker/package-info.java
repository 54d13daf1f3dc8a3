/** Warren on brokers with other versions, limits, policies and faults than the usual one. */
package dev.warren.it.broker;
