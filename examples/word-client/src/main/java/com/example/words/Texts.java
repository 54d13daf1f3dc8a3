package com.example.words;

import dev.warren.TaskApi;
import dev.warren.TaskName;

/** The task of the demo worker that this client calls. */
@TaskApi
interface Texts {

  @TaskName("text.word_count")
  int wordCount(String text);
}
