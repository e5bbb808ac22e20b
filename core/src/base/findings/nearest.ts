/** Finds the name that a misspelt name was meant to be. */
import { editDistance, nearestWords } from '../collections/nearest-words';

/** Longer names get no suggestion, because the edit distance takes quadratic time. */
const lengthMax = 64;

/** Returns the candidate most similar to `name`, ignoring case and `-` versus `_`. Undefined if none is close. */
export function nearest(name: string, candidates: Iterable<string>): string | undefined {
  if (name.length > lengthMax) return undefined;
  // The difference in length is a lower bound of the distance, and rules out most candidates.
  const byPlain = new Map<string, string>();
  for (const candidate of candidates) {
    const allowed = Math.floor(Math.max(name.length, candidate.length) / 3);
    if (Math.abs(name.length - candidate.length) <= allowed) byPlain.set(plain(candidate), candidate);
  }
  const [best] = nearestWords(plain(name), [...byPlain.keys()]);
  return best === undefined ? undefined : byPlain.get(best);
}

/** Returns whether two names differ by at most one edit, ignoring case and `-` versus `_`. */
export function isNearMatch(name: string, candidate: string): boolean {
  if (Math.abs(name.length - candidate.length) > 1) return false;
  return editDistance(plain(name), plain(candidate)) <= 1;
}

function plain(name: string): string {
  return name.toLowerCase().replaceAll('-', '_');
}
