/** Returns true if one of the texts may hold a name: as a whole word in any case, or cut off by `…`. */
export function mentionsIn(texts: Iterable<string>): (name: string) => boolean {
  // Markdown escapes the punctuation of a name.
  const all = [...new Set(texts)].join('\n').replaceAll('\\', '').toLowerCase();
  const stumps = all.includes('…') ? all.split('…').slice(0, -1) : [];
  const isInWord = (text: string, index: number) => /[a-z\d]/.test(text.charAt(index));
  const endsWithStart = (stump: string, name: string) =>
    [...name].some(
      (_, last) => stump.endsWith(name.slice(0, last + 1)) && !isInWord(stump, stump.length - last - 2),
    );
  return (written) => {
    const name = written.toLowerCase();
    for (let at = all.indexOf(name); at >= 0 && at < all.length; at = all.indexOf(name, at + 1))
      if (!isInWord(all, at - 1) && !isInWord(all, at + name.length)) return true;
    return stumps.some((stump) => endsWithStart(stump, name));
  };
}
