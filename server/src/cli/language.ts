import { type Language, languageOfTag, languages } from '#core/base';

/**
 * Returns the language of `--lang` or of the locale. Scans the raw arguments, so that argument errors are translated
 * too.
 */
export function languageOf(
  argv: readonly string[],
  env: Readonly<Record<string, string | undefined>>,
): Language {
  const at = argv.findLastIndex((word) => word === '--lang' || word.startsWith('--lang='));
  const word = argv[at] ?? '';
  const asked = word === '--lang' ? argv[at + 1] : word.slice('--lang='.length);
  const known = languages.find((language) => language === asked?.toLowerCase());
  if (known !== undefined) return known;
  // As in POSIX, the first variable that is set and not empty decides.
  const locale = env.LC_ALL || env.LC_MESSAGES || env.LANG || '';
  return languageOfTag(locale);
}
