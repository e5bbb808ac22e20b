/**
 * Caches *related files*: the files that are analysed together with an open document, such as its plan and its dumps. A
 * `NeighbourDocument` holds the URI and path of such a file.
 */

import type { InputFile, NeighbourFile } from '#core/workspace';
import { maxBytesOf, toRelatedFile, whyUnreadable } from '../../files/input-file';
import type { FileRead } from '../../files/read-text';
import type { Host } from '../host';
import { waitWithTimeout } from '../read-timeout';
import type { NeighbourDocument } from './neighbours';

/** Reads a file that is not open in the editor. Returns undefined if it does not exist. */
export type FileReader = (uri: string, maxBytes: number) => Promise<FileRead | undefined>;

/** A file that is analysed together with a document. It may be open or closed. */
export interface RelatedFile extends Pick<InputFile, 'unreadable'> {
  /** How the search found the file. */
  readonly flags?: NeighbourFile<unknown>['flags'];
  readonly uri: string;
  readonly path: string;
  /** A value that changes whenever the text changes. */
  readonly revision: number | string;
  /** Returns the text, or undefined if the file is known not to exist. */
  readonly getText: () => string | undefined;
}

/**
 * A cache of the related files that are not open in the editor. A file is read when it is first needed, when a
 * watcher reports a change, and before it is edited.
 */
export class RelatedFileCache {
  private readonly byUri = new Map<string, RelatedFile>();
  /**
   * The latest unfinished read of each file, by URI. `id` tells the reads of one file apart. `wait` is undefined once
   * the read has timed out.
   */
  private readonly pending = new Map<string, { readonly id: number; wait: Promise<void> | undefined }>();
  /**
   * The URIs of the files that a document names explicitly. Their text is always cached. Other files, found by listing
   * a folder, are cached as missing if `NeighbourDocument.isRelevant` rejects their text.
   */
  private readonly namedUris = new Set<string>();
  /** The source of unique numbers, for the ids of reads and for revisions. */
  private counter = 0;
  /** A number that changes whenever the cached files do. */
  version = 0;

  constructor(
    private readonly host: Host,
    private readonly readFile: FileReader | undefined,
    /** Called when the text of a file has changed. */
    private readonly onChanged: (neighbour: NeighbourDocument) => void,
  ) {}

  get(uri: string): RelatedFile | undefined {
    return this.byUri.get(uri);
  }

  atPath(path: string): RelatedFile | undefined {
    return this.all().find((file) => file.path === path);
  }

  all(): RelatedFile[] {
    return [...this.byUri.values()];
  }

  /** Starts reading a file, unless it is cached or already being read. */
  ensureRead(neighbour: NeighbourDocument): void {
    const { uri, named } = neighbour;
    if (named && !this.namedUris.has(uri)) {
      this.namedUris.add(uri);
      this.version++;
      // The file may have been cached as missing only because its text looked irrelevant, so read it again.
      if (this.byUri.get(uri)?.getText() === undefined) this.byUri.delete(uri);
    }
    if (!this.byUri.has(uri) && !this.pending.has(uri)) this.read(neighbour);
  }

  /** Reads the current content of a file, without caching it. A file that cannot be read comes with the cause. */
  async fileAt(uri: string, path: string): Promise<InputFile | undefined> {
    const read = await this.readFile?.(uri, maxBytesOf(path)).catch(() => undefined);
    if (read === undefined || 'text' in read) return toRelatedFile(path, read);
    return { path, text: '', unreadable: whyUnreadable(path, read, maxBytesOf(path)) };
  }

  /** Reads a file, even if it is cached. After a timeout, the file counts as unreadable until the read finishes. */
  read(neighbour: NeighbourDocument): void {
    if (this.readFile === undefined) return;
    const { uri, path } = neighbour;
    const id = ++this.counter;
    // If two reads overlap, only the later read counts.
    const isLatest = () => this.pending.get(uri)?.id === id;
    const pendingRead = this.readFile(uri, maxBytesOf(path))
      .catch(() => undefined)
      .then((read) => {
        if (!isLatest()) return;
        this.pending.delete(uri);
        this.cacheResult(neighbour, toRelatedFile(path, read));
      });
    const wait = waitWithTimeout(this.host, pendingRead, () => {
      if (!isLatest()) return;
      this.pending.set(uri, { id, wait: undefined });
      this.cacheResult(neighbour, toRelatedFile(path, { unreadable: 'ETIMEDOUT' }));
    });
    this.pending.set(uri, { id, wait });
  }

  /** Drops all files except `uris` from the cache. */
  keepOnly(uris: ReadonlySet<string>): void {
    this.version++;
    for (const collection of [this.byUri, this.pending, this.namedUris]) {
      for (const uri of collection.keys()) if (!uris.has(uri)) collection.delete(uri);
    }
  }

  get isReading(): boolean {
    return this.pending.size > 0;
  }

  /** Returns a promise for the end of a file's pending read, or undefined if there is none. */
  waitFor(uri: string): Promise<void> | undefined {
    return this.pending.get(uri)?.wait;
  }

  /**
   * Caches the result of a read, and calls `onChanged` if the file has changed. `content` is undefined for a missing
   * file.
   */
  private cacheResult(neighbour: NeighbourDocument, content: InputFile | undefined): void {
    const { uri, path, isRelevant = () => true } = neighbour;
    const isUsable = content !== undefined && (this.namedUris.has(uri) || isRelevant(content));
    const { text, ...metadata } = isUsable ? content : { text: undefined };
    const entry: RelatedFile = {
      ...metadata,
      uri,
      path,
      revision: `read ${++this.counter}`,
      getText: () => text,
    };
    const previous = this.byUri.get(uri);
    if (previous !== undefined && isSame(previous, entry)) return;
    this.byUri.set(uri, entry);
    this.version++;
    // A first read that finds nothing is no change, unless a document names the file and must report it as missing.
    if (previous !== undefined || text !== undefined || this.namedUris.has(uri)) this.onChanged(neighbour);
  }
}

function isSame(one: RelatedFile, other: RelatedFile): boolean {
  const readStatus = ({ unreadable }: RelatedFile) => JSON.stringify(unreadable);
  return one.getText() === other.getText() && readStatus(one) === readStatus(other);
}
