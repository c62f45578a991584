// Preloaded with --require. Offsets the wall clock by the ms in PRINTRAFT_CLOCK_FILE, and polls the file so
// that the clock can jump at run time.
const { readFileSync } = require('node:fs');

const { Date: Real } = globalThis;
let offMs = 0;

function look() {
  try {
    offMs = Number(readFileSync(process.env.PRINTRAFT_CLOCK_FILE, 'utf8'));
  } catch {
    // No offset has been set yet.
  }
}

globalThis.Date = class extends Real {
  constructor(...parts) {
    super(...(parts.length === 0 ? [Real.now() + offMs] : parts));
  }
  static now() {
    return Real.now() + offMs;
  }
};
look();
setInterval(look, 100).unref();
