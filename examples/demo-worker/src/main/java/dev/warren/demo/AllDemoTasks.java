package dev.warren.demo;

import org.springframework.context.annotation.Import;

/** The example tasks without their application. {@code Warren.pool(4)} finds this class by name. */
@Import({DemoTasks.class, ImageTasks.class, MathTasks.class, TextTasks.class})
public final class AllDemoTasks {}
