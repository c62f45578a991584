// Preloaded with --require. Offsets the wall clock by `globalThis.clockOffMs`.
const { Date: Real } = globalThis;
globalThis.clockOffMs = 0;
const now = () => Real.now() + globalThis.clockOffMs;
globalThis.Date = class extends Real {
  constructor(...parts) {
    super(...(parts.length === 0 ? [now()] : parts));
  }
  static now() {
    return now();
  }
};
