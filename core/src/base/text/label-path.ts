/** Reads the path of a failure domain, such as `zone=z1/host=h2`. */

/** One `kind=value` segment of a path. */
export interface PathSegment {
  readonly kind: string;
  readonly value: string;
}

/**
 * Splits a path into steps at its slashes. Keys and values may contain slashes too (`topology.kubernetes.io/zone`), so
 * a segment without `=` is ambiguous. It is joined to the next key if the result is a known kind, and otherwise to the
 * previous value.
 */
export function splitPath(path: string, kinds: readonly string[]): PathSegment[] {
  const knownKinds = new Set(kinds.map((kind) => kind.toLowerCase()));
  const steps: PathSegment[] = [];
  let pending = '';
  for (const segment of path.split('/')) {
    const text = pending === '' ? segment : `${pending}/${segment}`;
    const equalsIndex = text.indexOf('=');
    if (equalsIndex < 0) {
      pending = text;
      continue;
    }
    const kind = text.slice(0, equalsIndex).trim();
    const previous = steps.at(-1);
    if (!knownKinds.has(kind.toLowerCase()) && previous !== undefined && pending !== '') {
      // The kind is unknown, so the first pending segment is the end of the previous value.
      const slashIndex = text.indexOf('/');
      steps[steps.length - 1] = {
        kind: previous.kind,
        value: `${previous.value}/${text.slice(0, slashIndex)}`,
      };
      steps.push({
        kind: text.slice(slashIndex + 1, equalsIndex).trim(),
        value: text.slice(equalsIndex + 1).trim(),
      });
    } else {
      steps.push({ kind, value: text.slice(equalsIndex + 1).trim() });
    }
    pending = '';
  }
  const previous = steps.at(-1);
  if (pending !== '' && previous !== undefined) {
    steps[steps.length - 1] = { kind: previous.kind, value: `${previous.value}/${pending}` };
  }
  return steps;
}

/** Returns the name at the end of a path, such as `h2`. A bare name is its own end. */
export function lastValueOf(path: string): string {
  return path.slice(path.lastIndexOf('=') + 1).trim();
}
