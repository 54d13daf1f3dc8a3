package dev.warren.engine.task;

/** Arguments as JSON texts: an array and an object. */
public record Content(String args, String kwargs) {}
