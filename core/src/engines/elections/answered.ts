const mostAnswers = 64;

/** A pure function that remembers its last answers; questions are told apart by their JSON. */
export function answered<Question, Answer>(
  answer: (question: Question) => Answer,
): (question: Question) => Answer {
  const known = new Map<string, Answer>();
  return (question) => {
    const name = JSON.stringify(question);
    const before = known.get(name);
    if (before !== undefined) return before;
    const found = answer(question);
    const [oldest] = known.keys();
    if (known.size >= mostAnswers && oldest !== undefined) known.delete(oldest);
    known.set(name, found);
    return found;
  };
}
