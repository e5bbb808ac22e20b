import type { InputFile } from '#core/workspace';
import { bytesMostOf, companionFile } from '../../files/input-file';
import type { FileRead } from '../../files/read-text';
import type { Host } from '../host';
import { waitWithTimeout } from '../read-timeout';
import type { Neighbour } from './neighbours';

/** Reads a closed file, as `readText` does. */
export type ReadFile = (uri: string, bytesMost: number) => Promise<FileRead | undefined>;

/** A file that is analysed together with a document. It may be open or closed. */
export interface CompanionFile extends Pick<InputFile, 'encoding' | 'unreadable'> {
  readonly uri: string;
  readonly path: string;
  /** A value that changes whenever the text changes. */
  readonly revision: number | string;
  /** Returns the text, or undefined if the file is known not to exist. */
  readonly getText: () => string | undefined;
}

/**
 * A cache of the closed files that belong to open documents, such as plans and dumps. A file is read when it is first
 * needed, when a watcher reports a change, and before it is edited.
 */
export class Companions {
  private readonly known = new Map<string, CompanionFile>();
  /** The latest unfinished read of each file. `wait` is undefined once the read has timed out. */
  private readonly pending = new Map<string, { readonly number: number; wait: Promise<void> | undefined }>();
  /** The files that a document refers to by name. They are kept even if another document's folder search rejected them. */
  private readonly named = new Set<string>();
  private counter = 0;

  constructor(
    private readonly host: Host,
    private readonly readFile: ReadFile | undefined,
    /** Called when the text of a file has changed. */
    private readonly changed: (neighbour: Neighbour) => void,
  ) {}

  get(uri: string): CompanionFile | undefined {
    return this.known.get(uri);
  }

  at(path: string): CompanionFile | undefined {
    return this.all().find((companion) => companion.path === path);
  }

  all(): CompanionFile[] {
    return [...this.known.values()];
  }

  /** Starts reading a file, unless it is cached or already being read. */
  learn(neighbour: Neighbour): void {
    const { uri, named } = neighbour;
    if (named && !this.named.has(uri)) {
      this.named.add(uri);
      if (this.known.get(uri)?.getText() === undefined) this.known.delete(uri);
    }
    if (!this.known.has(uri) && !this.pending.has(uri)) this.read(neighbour);
  }

  /** Reads the current content of a file, without caching it. */
  async fileAt(uri: string, path: string): Promise<InputFile | undefined> {
    return companionFile(path, await this.readFile?.(uri, bytesMostOf(path)).catch(() => undefined));
  }

  /** Reads a file, even if it is cached. After a timeout, the file counts as unreadable until the read finishes. */
  read(neighbour: Neighbour): void {
    if (this.readFile === undefined) return;
    const { uri, path } = neighbour;
    const number = ++this.counter;
    // If two reads overlap, only the later read counts.
    const isLatest = () => this.pending.get(uri)?.number === number;
    const reading = this.fileAt(uri, path).then((file) => {
      if (!isLatest()) return;
      this.pending.delete(uri);
      this.keep(neighbour, file);
    });
    const wait = waitWithTimeout(this.host, reading, () => {
      if (!isLatest()) return;
      this.pending.set(uri, { number, wait: undefined });
      this.keep(neighbour, companionFile(path, { unreadable: 'ETIMEDOUT' }));
    });
    this.pending.set(uri, { number, wait });
  }

  /** Drops all files except `uris` from the cache. */
  keepOnly(uris: ReadonlySet<string>): void {
    for (const held of [this.known, this.pending, this.named]) {
      for (const uri of held.keys()) if (!uris.has(uri)) held.delete(uri);
    }
  }

  get isReading(): boolean {
    return this.pending.size > 0;
  }

  /** Returns a promise for the end of a file's pending read, or undefined if there is none. */
  waitFor(uri: string): Promise<void> | undefined {
    return this.pending.get(uri)?.wait;
  }

  private keep(neighbour: Neighbour, found: InputFile | undefined): void {
    const { uri, path, keeps = () => true } = neighbour;
    const isKept = found !== undefined && (this.named.has(uri) || keeps(found.text));
    const { text, ...more } = isKept ? found : { text: undefined };
    const now: CompanionFile = {
      ...more,
      uri,
      path,
      revision: `read ${++this.counter}`,
      getText: () => text,
    };
    const before = this.known.get(uri);
    if (before !== undefined && isSame(before, now)) return;
    this.known.set(uri, now);
    if (before !== undefined || text !== undefined || this.named.has(uri)) this.changed(neighbour);
  }
}

function isSame(one: CompanionFile, other: CompanionFile): boolean {
  const manner = ({ encoding, unreadable }: CompanionFile) => JSON.stringify([encoding, unreadable]);
  return one.getText() === other.getText() && manner(one) === manner(other);
}
