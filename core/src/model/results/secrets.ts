/**
 * Secrets appear in no output. What a key calls a secret, and the user part of an address, are covered character by character, so
 * that columns stay where they are.
 */

/**
 * Keys whose values nobody may read: S3 keys, passwords, tokens, private keys; dotted, nested, in YAML, TOML and JSON. A slip in a
 * name does not make its value public.
 */
const secretKey =
  /((?:^|[\s{,.'"_-])(?:acc?ess?[_-]?key(?:[_-]?id)?|[a-z_-]*key[_-]?id|s[ae]cc?re?t(?:[_-]?access)?(?:[_-]?key)?|password|passwd|passphrase|authorization|credentials|token|private[_-]?key|(?:session|bearer)[_-]?token|(?:api|account|storage)[_-]?key)["']?\s*[:=]\s*)("""[\s\S]*?"""|'''[\s\S]*?'''|"(?:\\.|[^"])*"?|'[^']*'?|[^\s,}#][^,}#\n]*)/gi;

const userInfo = /(:\/\/)([^\s/@'"]+)(@)/g;

/** A line of a user's file, or a text that quotes one, without its secrets. */
export function withoutSecrets(line: string): string {
  return replaceSecrets(line, (_, value) => cover(value));
}

/** Up to the last `@`, because a password may hold `@` and `/`. JSON may escape the slashes. */
const wholeUserInfo = /(?<=:\\?\/\\?\/)(?:(?!:\\?\/\\?\/)\S){1,2048}@/g;
const parameter = /(?<=[?&]|\\u0026)([\w.-]{1,64})=((?:(?!\\u0026)[^\s&#])+)/g;

/**
 * A text without the users, passwords and secret parameters of its addresses. Unlike `withoutSecrets`, it hides their length too.
 * `user` stands in place of `USER:PASSWORD@`.
 */
export function withoutUrlSecrets(text: string, user = '***@'): string {
  if (!/:\\?\/\\?\//.test(text)) return text;
  return text
    .replace(wholeUserInfo, user)
    .replace(parameter, (all, key: string) =>
      isSecretKey(key) || /^(?:p|pwd|pass|key|auth|sig)$|signature$/i.test(key) ? `${key}=***` : all,
    );
}

/** Whether all of the value of a field, or of a variable of the environment, is a secret. */
export function isSecretKey(key: string): boolean {
  return withoutSecrets(`${key}: x`).endsWith('•') || /^[A-Z\d_]+_(?:KEY|PASS|PWD)$/.test(key);
}

/** The key that `replaceSecrets` gives for the `user:password` of an address. */
export const userInfoKey = 'user_and_password';

/** A line with other text for each secret. `value` has its quotes. A boolean is no secret. */
export function replaceSecrets(line: string, replace: (key: string, value: string) => string): string {
  return line
    .replace(secretKey, (all, key: string, value: string) =>
      /^(?:true|false)\s*$/i.test(value) ? all : key + replace(key, value),
    )
    .replace(
      userInfo,
      (_, scheme: string, user: string, at: string) => scheme + replace(userInfoKey, user) + at,
    );
}

/** Quotes stay, so that the line still reads as what it is. */
function cover(value: string): string {
  return value.replace(/[^'"\s]/g, '•');
}
