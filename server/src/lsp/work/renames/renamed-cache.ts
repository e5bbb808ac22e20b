import { type NamelessKey, textsIn } from '../cache-key';
import { LruCache } from '../lru-cache';
import { mentionsIn } from './mentions';

/** An answer with the host labels that it was computed for. */
interface Named<T> {
  readonly names: readonly string[];
  readonly answer: T;
}

/** Returns all that a caller reads of an answer, as data. The results of functions in it are not looked at. */
type ReadPart<T> = (answer: T) => unknown;

/** A cache whose answers outlive the renaming of a host label, unless the part that is read could show the difference. */
export class RenamedCache<T> {
  private readonly kept: LruCache<Named<T>>;

  constructor(maxSize: number) {
    this.kept = new LruCache(maxSize);
  }

  /** Works like `LruCache.getOrCompute`. Without `readPart`, only an answer for the very same names serves. */
  *getOrCompute(
    { shape, names }: NamelessKey,
    compute: () => Generator<unknown, T>,
    readPart: ReadPart<T> | undefined,
  ): Generator<unknown, T> {
    for (;;) {
      const found = yield* this.kept.getOrCompute(shape, function* () {
        return { names, answer: yield* compute() };
      });
      if (serves(found, names, readPart)) return found.answer;
      this.kept.delete(shape);
    }
  }

  has({ shape, names }: NamelessKey, readPart: ReadPart<T>): boolean {
    const found = this.kept.peek(shape);
    return found !== undefined && serves(found, names, readPart);
  }
}

function serves<T>(found: Named<T>, names: readonly string[], readPart: ReadPart<T> | undefined): boolean {
  const oldNames = found.names.filter((name, index) => name !== names[index]);
  if (oldNames.length === 0) return true;
  if (readPart === undefined) return false;
  const mentions = mentionsIn(textsIn(readPart(found.answer)));
  // A sorted list may show only its first names, so another order can bring a renamed host into it.
  return !(orderOf(found.names) === orderOf(names) ? oldNames : found.names).some(mentions);
}

/** Returns the alphabetical order of the names, with and without regard to case. */
function orderOf(names: readonly string[]): string {
  const ranked = (texts: readonly string[]) =>
    texts
      .map((text, index) => `${text}\0${index}`)
      .sort()
      .map((entry) => entry.split('\0')[1]);
  return `${ranked(names)} ${ranked(names.map((name) => name.toLowerCase()))}`;
}
