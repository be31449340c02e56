import type { TraceRecord } from '../format.ts';

export const day = (time: string) => Date.parse(`2024-05-13T${time}Z`);

/** A GET of 2,000 bytes as each server logs it. Key, time and bytes vary by server. */
export const get = { op: 'get', missing: false, client: '192.0.2.7', key: '/pics/a b.png', sizeBytes: 2000 } as const;
export const stamp = '[13/May/2024:08:15:00 +0200]';
export const clf = `192.0.2.7 - - ${stamp} "GET /pics/a%20b.png HTTP/1.1" 200 2000`;
export const combined = `${clf} "-" "curl/8.5"`;
const fields =
  '#Fields: date time x-edge-location sc-bytes c-ip cs-method cs(Host) cs-uri-stem sc-status cs(Referer) cs(User-Agent) cs-uri-query time-taken sc-content-len sc-range-start sc-range-end';

export const LOGGED_GETS: [title: string, format: string, lines: readonly string[], differs: Partial<TraceRecord>][] = [
  ['common', 'common-log', [clf], {}],
  ['combined', 'common-log', [combined], {}],
  ['nginx, with its duration', 'common-log', [`${combined} 0.120`], { tookMs: 120 }],
  ['nginx, with that of the server behind it', 'common-log', [`${combined} 0.119 0.120 .`], { tookMs: 120 }],
  ['nginx, with names', 'common-log', [`${combined} rt=0.120 uct="0.001" urt="0.119"`], { tookMs: 120 }],
  ['nginx behind a proxy', 'common-log', [`${combined} "198.51.100.9, 10.0.0.1"`], { client: '198.51.100.9' }],
  [
    'ingress-nginx',
    'common-log',
    [`${combined} 310 0.120 [default-store-80] [] 10.0.3.1:9000 2000 0.119 200 5ab3`],
    { tookMs: 120 },
  ],
  ['Apache with %D', 'common-log', [`${combined} 120000`], { tookMs: 120 }],
  ['Apache, combinedio', 'common-log', [`${combined} 310 2290`], {}],
  ['Apache, vhost_combined', 'common-log', [`a.example:443 ${combined}`], {}],
  ['Traefik, common', 'common-log', [`${combined} 42 "web@docker" "http://10.0.3.1:9000" 120ms`], { tookMs: 120 }],
  ['Squid, combined', 'common-log', [`${combined.replace('/pics', 'http://a.example/pics')} TCP_HIT:HIER_NONE`], {}],
  ['a user with a blank in the name', 'common-log', [combined.replace('- - [', '- Ann Lee [')], {}],
  [
    'S3',
    's3-access',
    [
      `0f1e pics ${stamp} 192.0.2.7 - 3E57 REST.GET.OBJECT a%2520b.png "GET /pics/a%20b.png HTTP/1.1" 200 - 2000 2000 120 9 "-" "curl/8.5" - x=`,
    ],
    { key: 'pics/a b.png', tookMs: 120 },
  ],
  [
    'AWS Application Load Balancer',
    'alb',
    [
      'https 2024-05-13T06:15:00.250000Z app/front/0a1b 192.0.2.7:4111 10.0.3.1:9000 0.010 0.100 0.010 200 200 310 2000 "GET https://a.example:443/pics/a%20b.png HTTP/2.0" "curl/8.5" TLS_AES_128_GCM_SHA256 TLSv1.3',
    ],
    { timeMs: day('06:15:00.250'), tookMs: 120 },
  ],
  [
    'AWS Classic Load Balancer',
    'elb',
    [
      '2024-05-13T06:15:00.250000Z front 192.0.2.7:4111 10.0.3.1:80 0.010 0.100 0.010 200 200 0 2000 "GET http://a.example:80/pics/a%20b.png HTTP/1.1" "curl/8.5" - -',
    ],
    { timeMs: day('06:15:00.250'), tookMs: 120 },
  ],
  [
    'Ceph',
    'ceph-rgw',
    [
      '2024-05-13T08:15:00.371+0200 7f2a4c7f8700  1 ====== starting new request req=0x7f29b4116d0 =====',
      '2024-05-13T08:15:00.371+0200 7f2a4c7f8700  1 beast: 0x7f29b4116d0: 192.0.2.7 - ann [13/May/2024:08:15:00.250 +0200] "GET /pics/a%20b.png HTTP/1.1" 200 2000 - "curl/8.5" - latency=0.120000000s',
    ],
    { timeMs: day('06:15:00.250'), tookMs: 120 },
  ],
  [
    'HAProxy',
    'haproxy',
    [
      '192.0.2.7:4111 [13/May/2024:06:15:00.250] web~ store/s1 1/0/2/100/120 200 2000 - - ---- 1/1/0/0/0 0/0 {a.example|curl/8.5 x} {} "GET /pics/a%20b.png HTTP/1.1"',
    ],
    { timeMs: day('06:15:00.250'), tookMs: 120 },
  ],
  [
    'Envoy',
    'envoy',
    [
      '[2024-05-13T06:15:00.250Z] "GET /pics/a%20b.png HTTP/1.1" 200 - 0 2000 120 119 "192.0.2.7" "curl/8.5" "0f1c" "a.example" "10.0.3.1:9000"',
    ],
    { timeMs: day('06:15:00.250'), tookMs: 120 },
  ],
  [
    'Istio',
    'envoy',
    [
      '[2024-05-13T06:15:00.250Z] "GET /pics/a%20b.png HTTP/1.1" 200 - via_upstream - "-" 0 2000 120 119 "192.0.2.7" "curl/8.5" "0f1c" "a.example" "10.0.3.1:9000" inbound|9000||',
    ],
    { timeMs: day('06:15:00.250'), tookMs: 120 },
  ],
  [
    'Squid',
    'squid',
    [
      '1715580900.250    120 192.0.2.7 TCP_MISS/200 2000 GET http://a.example/pics/a%20b.png - HIER_DIRECT/10.0.3.1 image/png',
    ],
    { timeMs: day('06:15:00.250'), tookMs: 120 },
  ],
  [
    'CloudFront',
    'w3c-extended',
    [
      '#Version: 1.0',
      fields,
      '2024-05-13\t06:15:00\tDUB56-P1\t2410\t192.0.2.7\tGET\td1.cloudfront.net\t/pics/a%20b.png\t200\t-\tcurl/8.5\t-\t0.120\t2000\t-\t-',
    ],
    { tookMs: 120 },
  ],
  [
    'CloudFront, without its header',
    'w3c-extended',
    [
      '2024-05-13\t06:15:00\tDUB56-P1\t2000\t192.0.2.7\tGET\td1.cloudfront.net\t/pics/a%20b.png\t200\t-\tcurl/8.5\t-\t-\tHit',
    ],
    {},
  ],
  [
    'IIS',
    'w3c-extended',
    [
      '#Fields: date time s-ip cs-method cs-uri-stem cs-uri-query s-port c-ip cs(User-Agent) sc-status sc-bytes time-taken',
      '2024-05-13 06:15:00 10.0.0.1 GET /pics/a%20b.png - 443 192.0.2.7 curl/8.5 200 2000 120',
    ],
    { tookMs: 120 },
  ],
  [
    'MinIO, audit',
    'minio-audit',
    [
      '{"version":"1","deploymentid":"5b0c","time":"2024-05-13T06:15:00.250000001Z","api":{"name":"GetObject","bucket":"pics","object":"a b.png","status":"OK","statusCode":200,"rx":0,"tx":2000,"timeToResponse":"120000000ns"},"remotehost":"192.0.2.7"}',
    ],
    { timeMs: day('06:15:00.250') + 1e-6, key: 'pics/a b.png', tookMs: 120 },
  ],
  [
    'MinIO, trace',
    'minio-trace',
    [
      '{"status":"success","time":"2024-05-13T06:15:00.25Z","client":"","type":"storage","api":"storage.ReadXL","path":"/disk1 pics/a"}',
      '{"status":"success","host":"h:9000","time":"2024-05-13T06:15:00.25Z","client":"192.0.2.7","callStats":{"rx":90,"tx":2000,"duration":120000000},"type":"s3","api":"s3.GetObject","path":"/pics/a b.png","query":"","statusCode":200}',
    ],
    { timeMs: day('06:15:00.250'), key: 'pics/a b.png', tookMs: 120 },
  ],
  [
    'Traefik, JSON',
    'traefik',
    [
      '{"ClientHost":"192.0.2.7","DownstreamContentSize":2000,"DownstreamStatus":200,"Duration":120000000,"RequestContentSize":0,"RequestHost":"a.example","RequestMethod":"GET","RequestPath":"/pics/a%20b.png","StartUTC":"2024-05-13T06:15:00.25Z"}',
    ],
    { timeMs: day('06:15:00.250'), tookMs: 120 },
  ],
  [
    'Caddy',
    'caddy',
    [
      '{"level":"info","ts":1715580899.1,"logger":"tls","msg":"cleaning storage unit"}',
      '{"level":"info","ts":1715580900.25,"logger":"http.log.access.log0","msg":"handled request","request":{"remote_ip":"192.0.2.7","method":"GET","host":"a.example","uri":"/pics/a%20b.png"},"bytes_read":0,"duration":0.12,"size":2000,"status":200}',
    ],
    { timeMs: day('06:15:00.250'), tookMs: 120 },
  ],
];
