/** Prints one line of progress, and the failures in full. */
import { MinimalReporter, type TestModule, type TestSpecification } from 'vitest/node';

const CLEAR_LINE = '\r\x1b[K';
/** A log cannot rewrite a line, so it gets a new one for every 50 of 500 files. */
const LINES_IN_LOG = 10;

export default class ProgressReporter extends MinimalReporter {
  #files = 0;
  #endedFiles = 0;

  override log(...messages: unknown[]): void {
    if (this.isTTY) this.ctx.logger.outputStream.write(CLEAR_LINE);
    super.log(...messages);
  }

  override onTestRunStart(specifications: readonly TestSpecification[]): void {
    super.onTestRunStart(specifications);
    this.#files = specifications.length;
  }

  override onTestModuleEnd(testModule: TestModule): void {
    super.onTestModuleEnd(testModule);
    this.#endedFiles += 1;
    const seconds = Math.round((performance.now() - this.start) / 1_000);
    const progress = `${this.#endedFiles} of ${this.#files} files in ${seconds} s`;
    if (this.isTTY) this.ctx.logger.outputStream.write(CLEAR_LINE + progress);
    else if (this.#endedFiles % Math.ceil(this.#files / LINES_IN_LOG) === 0) this.log(progress);
  }
}
