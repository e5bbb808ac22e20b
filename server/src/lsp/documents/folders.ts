import { isWorthReading, mayBelong, neighboursMost, resolvePath } from '#core/workspace';
import type { Host } from '../host';
import { patiently } from '../patience';
import { type Neighbour, resolveUri } from './neighbours';

/** The names of what is in a folder, the URI of which ends in a slash; nothing where it cannot be told. */
export type ListFolder = (uri: string) => Promise<readonly string[] | undefined>;

interface Listing {
  /** A file in it, as others are named from. */
  readonly from: Pick<Neighbour, 'uri' | 'path'>;
  readonly files: readonly Neighbour[];
}

/**
 * The files in the folders of open documents, which may be about the same clusters. A folder is listed when
 * it is first wanted, and when a file turns up in it that was not there before.
 */
export class Folders {
  /** By the URI of the folder. */
  private readonly known = new Map<string, Listing>();
  private readonly pending = new Map<
    string,
    { readonly listing: Promise<void>; readonly wait?: Promise<void> }
  >();

  constructor(
    private readonly host: Host,
    private readonly listFolder: ListFolder | undefined,
    /** Called with the URI of a folder whose files are known now, and how many of them are not read. */
    private readonly listed: (folder: string, leftOut: number) => void,
  ) {}

  /** The other files in the folder of a document, as far as they are known. */
  siblings(uri: string): Neighbour[] {
    const files = this.known.get(folderUri(uri))?.files ?? [];
    return files.filter((file) => file.uri !== uri);
  }

  /** The names of what is in the folder of a document now; none where nobody can list it. */
  async namesBeside(uri: string): Promise<readonly string[]> {
    if (uri.startsWith('untitled:') || this.listFolder === undefined) return [];
    return (await this.listFolder(folderUri(uri)).catch(() => undefined)) ?? [];
  }

  /** Lists the folder of a document that was not listed before. */
  learn({ uri, path }: Listing['from']): void {
    const folder = folderUri(uri);
    if (uri.startsWith('untitled:') || this.known.has(folder) || this.pending.has(folder)) return;
    this.list(folder, { uri, path });
  }

  /** Lists a folder that is known anew, where this file in it is not. */
  learnFile(uri: string): void {
    const listing = this.known.get(folderUri(uri));
    const isNew = listing?.files.every((file) => file.uri !== uri);
    if (listing !== undefined && isNew) this.list(folderUri(uri), listing.from);
  }

  /** Forgets the folders that hold none of these documents. */
  keepOnly(uris: readonly string[]): void {
    const wanted = new Set(uris.map(folderUri));
    for (const folder of this.known.keys()) if (!wanted.has(folder)) this.known.delete(folder);
  }

  get isListing(): boolean {
    return this.pending.size > 0;
  }

  /** Returns the wait for the folder of a file, if it is being listed. */
  waitFor(uri: string): Promise<void> | undefined {
    return this.pending.get(folderUri(uri))?.wait;
  }

  private list(folder: string, from: Listing['from']): void {
    const { listFolder } = this;
    if (listFolder === undefined) return;
    const listing: Promise<void> = listFolder(folder)
      .catch(() => undefined)
      .then((names = []) => {
        if (this.pending.get(folder)?.listing !== listing) return;
        this.pending.delete(folder);
        const wanted = names.filter(mayBelong).sort();
        const files = wanted.slice(0, neighboursMost).flatMap((name) => siblingOf(from, name));
        this.known.set(folder, { from, files });
        this.listed(folder, wanted.length - files.length);
      });
    const wait = patiently(this.host, listing, () => {
      if (this.pending.get(folder)?.listing === listing) this.pending.set(folder, { listing });
    });
    this.pending.set(folder, { listing, wait });
  }
}

export function folderUri(uri: string): string {
  return uri.replace(/[^/]*$/, '');
}

function siblingOf({ uri, path }: Listing['from'], name: string): Neighbour[] {
  const sibling = resolveUri(uri, name);
  if (sibling === undefined) return [];
  const keeps = (text: string) => isWorthReading(name, text);
  return [{ uri: sibling, path: resolvePath(path, name), named: false, keeps }];
}
