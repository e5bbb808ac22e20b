import type { ParsedFile, Place } from './node';

/** Returns the current offsets of a place in its file. This is the only way from block offsets to file offsets. */
export function absolute(place: Place): { readonly from: number; readonly to: number } {
  return { from: place.block.start + place.from, to: place.block.start + place.to };
}

/** Returns the place of the first document of a file, or the start of a file that has none. */
export function firstDocumentPlace({ documents, path, text }: ParsedFile): Place {
  return documents[0]?.place ?? { block: { path, text, start: 0 }, from: 0, to: 0 };
}

/** Returns the text of a place as it is written. */
export function sourceOf({ block, from, to }: Place): string {
  return block.text.slice(from, to);
}
