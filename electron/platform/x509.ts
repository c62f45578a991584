/**
 * Loads the certificate generation library lazily to save memory, since startup does not need it. Parsing and
 * verification use Node's crypto.
 */
export async function loadX509() {
  await import('reflect-metadata'); // Must load before x509.
  return import('@peculiar/x509');
}

export type X509 = Awaited<ReturnType<typeof loadX509>>;
