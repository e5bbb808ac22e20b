/** The day on which tests run the commands and the language server, so that they give the same answers on every day. */
export const testDay = '2027-01-01';

const fixedDate = `Date = new Proxy(Date, {
  construct: (Real, args) => (args.length > 0 ? new Real(...args) : new Real("${testDay}T12:00")),
});`;

/** The flag of Node that makes `new Date()` noon of that day. */
export const onTestDay = `--import=data:text/javascript,${encodeURIComponent(fixedDate)}`;
