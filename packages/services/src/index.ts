// The public interface of services: existing async code as nodes of a simulated cluster.
export { loadService, type Service, type ServiceOptions } from './service.ts';
export { ServiceError } from './bundle.ts';
export { ServiceExit } from './world/process.ts';
export { NotSimulated } from './world/promise.ts';
export type { HttpRequest, HttpResponse } from './world/http/http-data.ts';
export { type HttpProtocol, servicesAsSubject } from './subject.ts';
