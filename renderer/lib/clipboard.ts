/** Copies text during a click or key press. Returns whether it worked. */
export function copyText(text: string): boolean {
  const write = (event: ClipboardEvent) => {
    event.clipboardData?.setData('text/plain', text);
    event.preventDefault();
  };
  document.addEventListener('copy', write);
  // oxlint-disable-next-line typescript/no-deprecated -- `navigator.clipboard` needs a permission, and the app window has none.
  const copied = document.execCommand('copy');
  document.removeEventListener('copy', write);
  return copied;
}
