/** A part's plates by their scale. A replaced one goes with its revision. Undefined for anything that is not a part. */
export declare function platesByScale(given: unknown):
  | {
      own: any;
      byScale: Map<
        number,
        Readonly<{
          fileId: string;
          plateIndex: number;
          quantity: number;
          quantityFrom: 'file' | 'guess' | 'person';
          weightMg: number | null;
          replacedBy: {
            fileId: string;
            plateIndex: number;
          } | null;
          slice?:
            | {
                profile: string;
                source: string;
                isFull: boolean;
                area?:
                  | {
                      minX: number;
                      maxX: number;
                      minY: number;
                      maxY: number;
                    }
                  | null
                  | undefined;
                needsReview: boolean;
                warnings: string[];
              }
            | undefined;
          scalePercent?: number | undefined;
        }>[]
      >;
    }
  | undefined;
/** Leaves out the plates of another scale. They become parts of their own when their files are added. */
export declare function withOwnScale(given: unknown): unknown;
