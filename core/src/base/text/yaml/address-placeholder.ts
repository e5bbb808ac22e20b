/**
 * The usual forms of a placeholder for an address, such as `<ip>`, `$(ip)`, `10.0.1.x` and `TIKV_IP`. None matches an
 * IP address or a DNS name.
 */
const placeholderForms: readonly RegExp[] = [
  /^<.+>$/,
  /^\$\(.+\)$|^%.+%$|^@.+@$/,
  /^(?=.*(?:\.|xx))(?:\d{1,3}\.)*(?:x+|\*)(?:\.(?:\d{1,3}|x+|\*))*$/i,
  /^[A-Z][A-Z0-9]*(?:_[A-Z0-9]+)+$/,
];

/** Returns whether an address is a placeholder, such as `<ip>`, `10.0.1.x` or `TIKV_1_IP`. */
export function isAddressPlaceholder(address: string): boolean {
  return placeholderForms.some((form) => form.test(address));
}
