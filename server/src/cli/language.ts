import { type BaseLanguage, languageOfTag, languages } from '#core/base';

/**
 * Returns the language of `--lang` or of the locale. Scans the raw arguments, so that argument errors are translated
 * too.
 */
export function languageOf(
  argv: readonly string[],
  env: Readonly<Record<string, string | undefined>>,
): BaseLanguage {
  const flagIndex = argv.findLastIndex((word) => word === '--lang' || word.startsWith('--lang='));
  const flag = argv[flagIndex] ?? '';
  const flagValue = flag === '--lang' ? argv[flagIndex + 1] : flag.slice('--lang='.length);
  const flagLanguage = languages.find((language) => language === flagValue?.toLowerCase());
  if (flagLanguage !== undefined) return flagLanguage;
  // As in POSIX, the first variable that is set and not empty decides.
  const locale = env.LC_ALL || env.LC_MESSAGES || env.LANG || '';
  return languageOfTag(locale);
}
