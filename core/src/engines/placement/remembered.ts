/**
 * A function of two objects that works each answer out once, and keeps it as long as both are there. Neither may ever
 * change: labels of a store and lists of a rule do not.
 */
export function remembered<A extends object, B extends object, T extends object | string | number | boolean>(
  workOut: (a: A, b: B) => T,
): (a: A, b: B) => T {
  const known = new WeakMap<A, WeakMap<B, T>>();
  // Most callers ask about many of the second for one of the first.
  let last: A | undefined;
  let ofLast = new WeakMap<B, T>();
  return (a, b) => {
    if (a !== last) {
      ofLast = known.get(a) ?? new WeakMap();
      known.set(a, ofLast);
      last = a;
    }
    const answer = ofLast.get(b);
    if (answer !== undefined) return answer;
    const ofA = ofLast;
    const made = workOut(a, b);
    ofA.set(b, made);
    return made;
  };
}
