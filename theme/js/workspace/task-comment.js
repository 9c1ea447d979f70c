// The comment at the top of a starter file, which repeats the page's task.

/** The comment at the top of a file, which the page shows as the task. */
export const TASK_COMMENT = /^(?:\/\/!.*\n){3,}/;

/** @param {string} source */
export const withoutTask = source => source.replace(TASK_COMMENT, '').trimStart();
