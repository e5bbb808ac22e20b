import type { InputFile } from '#core/workspace';
import { bytesMostOf, companionFile } from '../../files/input-file';
import type { FileRead } from '../../files/read-text';
import type { Host } from '../host';
import { patiently } from '../patience';
import type { Neighbour } from './neighbours';

/** Reads a closed file, as `readText` does. */
export type ReadFile = (uri: string, bytesMost: number) => Promise<FileRead | undefined>;

/** What a document is read beside: an open document, or a file that is not open. */
export interface Beside extends Pick<InputFile, 'encoding' | 'unreadable'> {
  readonly uri: string;
  readonly path: string;
  /** Changes with the text. */
  readonly revision: number | string;
  /** Nothing where the file is known not to be there. */
  readonly getText: () => string | undefined;
}

/**
 * The files beside open documents that are not open themselves, as the client or the host last read them. They
 * are read when they are first wanted, when somebody says that they changed, and before they are edited.
 */
export class Companions {
  private readonly known = new Map<string, Beside>();
  /** The latest read of each file that has no result yet, and the wait for it. */
  private readonly pending = new Map<string, { readonly number: number; wait: Promise<void> | undefined }>();
  /** Files that a document names are kept, even where another document found them in its folder and had no use for them. */
  private readonly named = new Set<string>();
  private counter = 0;

  constructor(
    private readonly host: Host,
    private readonly readFile: ReadFile | undefined,
    /** Called where the text of a file is another than before. */
    private readonly changed: (neighbour: Neighbour) => void,
  ) {}

  get(uri: string): Beside | undefined {
    return this.known.get(uri);
  }

  at(path: string): Beside | undefined {
    return this.all().find((companion) => companion.path === path);
  }

  all(): Beside[] {
    return [...this.known.values()];
  }

  /** Reads a file that was not read before. */
  learn(neighbour: Neighbour): void {
    const { uri, named } = neighbour;
    if (named && !this.named.has(uri)) {
      this.named.add(uri);
      if (this.known.get(uri)?.getText() === undefined) this.known.delete(uri);
    }
    if (!this.known.has(uri) && !this.pending.has(uri)) this.read(neighbour);
  }

  /** Returns a file as it is now, without keeping it. */
  async fileAt(uri: string, path: string): Promise<InputFile | undefined> {
    return companionFile(path, await this.readFile?.(uri, bytesMostOf(path)).catch(() => undefined));
  }

  /** Reads a file, whether or not it was read before. If that takes too long, it counts as unreadable until it arrives. */
  read(neighbour: Neighbour): void {
    if (this.readFile === undefined) return;
    const { uri, path } = neighbour;
    const number = ++this.counter;
    // Of two reads at once, the later one tells the truth.
    const isLatest = () => this.pending.get(uri)?.number === number;
    const reading = this.fileAt(uri, path).then((file) => {
      if (!isLatest()) return;
      this.pending.delete(uri);
      this.keep(neighbour, file);
    });
    const wait = patiently(this.host, reading, () => {
      if (!isLatest()) return;
      this.pending.set(uri, { number, wait: undefined });
      this.keep(neighbour, companionFile(path, { unreadable: 'ETIMEDOUT' }));
    });
    this.pending.set(uri, { number, wait });
  }

  /** Forgets what nobody needs any more. */
  keepOnly(uris: ReadonlySet<string>): void {
    for (const held of [this.known, this.pending, this.named]) {
      for (const uri of held.keys()) if (!uris.has(uri)) held.delete(uri);
    }
  }

  get isReading(): boolean {
    return this.pending.size > 0;
  }

  /** Returns the wait for a file that is being read. */
  waitFor(uri: string): Promise<void> | undefined {
    return this.pending.get(uri)?.wait;
  }

  private keep(neighbour: Neighbour, found: InputFile | undefined): void {
    const { uri, path, keeps = () => true } = neighbour;
    const isKept = found !== undefined && (this.named.has(uri) || keeps(found.text));
    const { text, ...more } = isKept ? found : { text: undefined };
    const now: Beside = { ...more, uri, path, revision: `read ${++this.counter}`, getText: () => text };
    const before = this.known.get(uri);
    if (before !== undefined && isSame(before, now)) return;
    this.known.set(uri, now);
    if (before !== undefined || text !== undefined || this.named.has(uri)) this.changed(neighbour);
  }
}

function isSame(one: Beside, other: Beside): boolean {
  const manner = ({ encoding, unreadable }: Beside) => JSON.stringify([encoding, unreadable]);
  return one.getText() === other.getText() && manner(one) === manner(other);
}
