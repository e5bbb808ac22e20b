import { isKustomization } from '#core/workspace';
import type { Host } from '../host';
import { waitWithTimeout } from '../read-timeout';
import { resolveUri } from './neighbours';

/** Returns the names in a folder, with a `/` after each subfolder, or undefined if it cannot be listed. The URI ends with a slash. */
export type ListFolder = (uri: string) => Promise<readonly string[] | undefined>;

/**
 * Caches the file names in each folder that has an open document. The other files there matter because they may
 * describe the same clusters. A folder is listed when it is first needed, and again when a new file appears in it.
 */
export class FolderListingCache {
  /** The listings, by the URI of the folder. */
  private readonly listings = new Map<string, readonly string[]>();
  /**
   * The latest unfinished listing of each folder. The promise `wait` resolves when the listing ends or times out.
   * After a timeout, the entry has no `wait`.
   */
  private readonly pending = new Map<
    string,
    { readonly listing: Promise<void>; readonly wait?: Promise<void> }
  >();

  /** A number that changes whenever the cached listings do. */
  version = 0;

  constructor(
    private readonly host: Host,
    private readonly listFolder: ListFolder | undefined,
    /** Called after a folder has been listed. */
    private readonly onListed: (folder: string) => void,
  ) {}

  /** Returns the names in the folder of a document, from the cache. */
  cachedNamesBeside(uri: string): readonly string[] {
    return this.listings.get(folderUri(uri)) ?? [];
  }

  /** Lists the folder of a document, bypassing the cache. Returns an empty list if the folder cannot be listed. */
  async fileNamesBeside(uri: string): Promise<readonly string[]> {
    if (uri.startsWith('untitled:') || this.listFolder === undefined) return [];
    return (await this.listFolder(folderUri(uri)).catch(() => undefined)) ?? [];
  }

  /** Starts listing the folder of a document, unless the folder is cached or already being listed. */
  ensureListed(uri: string): void {
    const folder = folderUri(uri);
    if (uri.startsWith('untitled:') || this.listings.has(folder) || this.pending.has(folder)) return;
    this.list(folder);
  }

  /** Lists a cached folder again if its listing lacks this file. A deleted kustomization changes what its folder is. */
  relistIfNew(uri: string): void {
    const listing = this.listings.get(folderUri(uri));
    if (
      (listing && isKustomization(uri)) ||
      listing?.every((name) => resolveUri(uri, name.replace(/\/$/, '')) !== uri)
    )
      this.list(folderUri(uri));
  }

  /** Lists the cached folders at and below a URI again, because it has been created, moved or deleted. */
  relistBelow(uri: string): void {
    for (const folder of this.listings.keys()) if (folder.startsWith(`${uri}/`)) this.list(folder);
  }

  /** Drops the folders that contain none of these documents. */
  keepOnly(uris: readonly string[]): void {
    this.version++;
    const neededFolders = new Set(uris.map(folderUri));
    for (const folder of this.listings.keys()) if (!neededFolders.has(folder)) this.listings.delete(folder);
  }

  get canList(): boolean {
    return this.listFolder !== undefined;
  }

  get isListing(): boolean {
    return this.pending.size > 0;
  }

  /** Returns a promise for the end of the pending listing of a file's folder, or undefined if there is none. */
  waitFor(uri: string): Promise<void> | undefined {
    return this.pending.get(folderUri(uri))?.wait;
  }

  private list(folder: string): void {
    const { listFolder } = this;
    if (listFolder === undefined) return;
    const listing: Promise<void> = listFolder(folder)
      .catch(() => undefined)
      .then((names = []) => {
        if (this.pending.get(folder)?.listing !== listing) return;
        this.pending.delete(folder);
        this.listings.set(folder, names);
        this.version++;
        this.onListed(folder);
      });
    const wait = waitWithTimeout(this.host, listing, () => {
      if (this.pending.get(folder)?.listing === listing) this.pending.set(folder, { listing });
    });
    this.pending.set(folder, { listing, wait });
  }
}

export function folderUri(uri: string): string {
  return uri.slice(0, uri.lastIndexOf('/') + 1);
}
