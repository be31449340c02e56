/** A request, as a line of an access log has it. Missing values are '' or -1. The object is reused for every line. */
export class LoggedRequest {
  /** From 1970. */
  timeMs = -1;
  client = '';
  method = '';
  /** The requested URL, or its path: percent-encoded, with its query. */
  target = '';
  /** The query, if it has a field of its own. */
  query = '';
  /** The site, if it has a field of its own. */
  host = '';
  /** Bucket and object, as an object store logs them: no URL, nothing is encoded. */
  bucket = '';
  object = '';
  /** The objects that a delete of many keys names. */
  objects: readonly string[] | undefined;
  /** The object store's name for the call: `REST.PUT.PART`, `CompleteMultipartUpload`. */
  call = '';
  status = -1;
  /** The answer's bytes, and the request's: their bodies, or a little more where the log counts headers, too. */
  sentBytes = -1;
  receivedBytes = -1;
  /** Size of the whole object. */
  objectBytes = -1;
  /** Start of the requested range. */
  firstByte = -1;
  tookMs = -1;
  /** True if the client disconnected before the end of the response. */
  isCut = false;
  /** True if a cache in front of the store gave the answer. */
  isCached = false;
  /** True if a load balancer passed it to no server. */
  isUnforwarded = false;
  /** The group of servers that a proxy chose. */
  pool = '';
  /** The health checker that the User-Agent header names. */
  checker = '';
  /** The number of equal requests that the line stands for. */
  count = 1;

  clear(): void {
    this.timeMs = -1;
    this.client = '';
    this.method = '';
    this.target = '';
    this.query = '';
    this.host = '';
    this.bucket = '';
    this.object = '';
    this.objects = undefined;
    this.call = '';
    this.status = -1;
    this.sentBytes = -1;
    this.receivedBytes = -1;
    this.objectBytes = -1;
    this.firstByte = -1;
    this.tookMs = -1;
    this.isCut = false;
    this.isCached = false;
    this.isUnforwarded = false;
    this.pool = '';
    this.checker = '';
    this.count = 1;
  }
}
