// node client.cjs SOCKET ARGUMENT…
// Stands in for the command: it has the thread behind the socket run the arguments, and prints what that printed.
const [socket, ...args] = process.argv.slice(2);
const chunks = [];

require('node:net')
  .connect(socket)
  .on('data', (chunk) => chunks.push(chunk))
  .on('end', () => {
    const { code, out, err } = JSON.parse(Buffer.concat(chunks));
    process.stdout.write(out);
    process.stderr.write(err);
    process.exitCode = code ?? 70;
  })
  .end(JSON.stringify({ args, cwd: process.cwd(), env: process.env }));
