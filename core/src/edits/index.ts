/** Edits a topology and its plan file, for the fixes of the rules and for `generate`. The server uses none of it directly. */

export {};
