/** Runs the core's search for the files of each document, over the open documents and what has been loaded. */

import { remembered } from '#core/base';
import { isSettings, isTemplateName, mayHaveDeliveries } from '#core/input';
import {
  candidatesFor,
  type FileView,
  type InputFile,
  isKustomization,
  type NeighbourFile,
  nameOf,
  namesAmong,
  referencesIn,
  sameFolder,
} from '#core/workspace';
import type { OpenDocument } from './document';
import { type FolderListingCache, folderUri } from './folders';
import { type FileAddress, locate } from './neighbours';
import type { RelatedFile, RelatedFileCache } from './related-files';
import type { Siblings } from './siblings';

/** The result of the core's search for the files of a document. */
interface Search {
  readonly inputs: readonly unknown[];
  readonly candidates: readonly Omit<NeighbourFile<FileAddress>, 'flags'>[];
  /** One file of each folder whose names were needed. */
  readonly listed: readonly FileAddress[];
  neighbourhood?: readonly NeighbourFile<FileAddress>[];
  /** True once the candidates have been asked for. */
  isLoading?: true;
}

interface KnownFiles {
  readonly relatedFiles: RelatedFileCache;
  all(): OpenDocument[];
  atPath(path: string): OpenDocument | undefined;
  available(file: FileAddress): RelatedFile | undefined;
}

export class Searches {
  /** The closed files in which the side bar's search has met objects of Flux or Argo CD, by URI. */
  private readonly deliveries = new Map<string, FileAddress>();
  /** Counts the changes of the open documents and of `deliveries`, apart from edits. */
  private version = 0;
  private readonly searches = new WeakMap<OpenDocument, Search>();

  constructor(
    private readonly documents: KnownFiles,
    private readonly folderListings: FolderListingCache,
    private readonly siblings: Siblings,
  ) {}

  /** Call this when a document is opened or closed. */
  invalidate(): void {
    this.version++;
  }

  forgetDeliveries(): void {
    this.deliveries.clear();
  }

  /** Lets a file's objects of Flux or Argo CD count for all documents. Returns false if they do already. */
  addDeliveries({ uri, path }: FileAddress): boolean {
    if (this.deliveries.has(uri)) return false;
    this.deliveries.set(uri, { uri, path });
    this.version++;
    return true;
  }

  /** Returns the search for a document's files. It is repeated only after something that it reads has changed. */
  of(document: OpenDocument): Search {
    const { relatedFiles } = this.documents;
    const inputs = [
      ...[this.version, relatedFiles.version, this.folderListings.version, document.file?.parsed],
      ...[document, ...this.documents.all()].flatMap((one) => [one.revision, one.kind]),
    ];
    const known = this.searches.get(document);
    if (known?.inputs.every((input, index) => input === inputs[index])) return known;
    const view = this.viewFrom(document);
    const listed = new Set<FileAddress>();
    const namesBeside = (file: FileAddress) => {
      listed.add(file);
      return view.namesBeside(file);
    };
    const candidates = candidatesFor<FileAddress>(document, { ...view, namesBeside });
    const search = { inputs, candidates, listed: [...listed] };
    this.searches.set(document, search);
    return search;
  }

  /**
   * Returns the loaded files, for the core's search. The document's last analysis is good enough, because a keystroke
   * rarely changes which cluster a file describes.
   */
  viewFrom(document: OpenDocument): FileView<FileAddress> {
    const analysed = (address: FileAddress) => {
      if (address.path === document.path) return document.file;
      const file = this.documents.available(address);
      return file && this.siblings.analysed(file);
    };
    return {
      locate: (from, name) => locate(from, name) ?? this.documents.atPath(name),
      namesBeside: ({ uri }) =>
        this.folderListings.canList
          ? this.folderListings.cachedNamesBeside(uri)
          : this.openKustomizations(uri),
      deliveryFiles: () => [
        ...this.documents.all().filter(({ loaded }) => hasDeliveries(loaded)),
        ...this.deliveries.values(),
      ],
      // An open document may not have been saved yet.
      openBeside: (from) =>
        this.documents
          .all()
          .filter((other) => isRecognised(other) && sameFolder(other.path, from.path))
          .flatMap(({ path }) => (isSettings(path) || isTemplateName(path) ? [] : nameOf(path))),
      referencesOf: (address) => referencesIn(analysed(address)),
      analysed,
      loaded: (address) => {
        if (address.path === document.path) return document.loaded;
        const file = this.documents.available(address);
        return file && this.siblings.loaded(file);
      },
    };
  }

  /** Without file access, a folder is known to have only the open kustomizations in it and below it. */
  private openKustomizations(uri: string): readonly string[] {
    const folder = folderUri(uri);
    const below = this.documents
      .all()
      .filter((one) => one.uri.startsWith(folder) && isKustomization(one.path));
    return namesAmong(
      below.map((one) =>
        one.path
          .split('/')
          .slice(folder.split('/').length - one.uri.split('/').length - 1)
          .join('/'),
      ),
      '',
    );
  }
}

export function isRecognised({ kind }: OpenDocument): boolean {
  return kind !== undefined && kind !== 'none';
}

const hasDeliveries = remembered(({ text }: InputFile) => mayHaveDeliveries(text));
