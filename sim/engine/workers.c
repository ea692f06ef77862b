/* The cards and threads of workers. Each serves its work in order and in a known time, so a copy needs only two events: its
 * arrival, and the end of its reception. */
#include "world_inner.h"

struct worker {
	struct card card;
	sim_time ingress_until, egress_until;
	struct thread receives, sends;
	struct thread verifies; /* all its cores as one, so the busy time is their mean */
	sim_time verified_at;   /* when the latest copy will have been verified */
	sim_time transmitted_ns;
};

struct workers {
	uint32_t n; /* of each validator */
	void (*receive)(struct node *, const struct message *);
	has_requests_in *has_requests; /* NULL: workers verify nothing */
	bool verifies_macs;
	struct worker *list;  /* by validator, then by worker */
	uint64_t *bytes_sent; /* by validator: of all its workers */
};

/* While a worker receives a copy, the packet's `next_free` holds these bits of the number of its validator's crashes. */
#define DOWNS_MASK 0xffffff

static struct worker *worker_at(const struct world *world, uint32_t validator, uint32_t worker)
{
	assert(validator < world->n_validators);
	assert(worker < world->workers->n);
	return &world->workers->list[(size_t)validator * world->workers->n + worker];
}

void workers_start(struct world *world, uint32_t n_workers, void (*receive)(struct node *, const struct message *))
{
	assert(n_workers > 0);
	assert(n_workers <= WORKERS_MAX);
	world->workers = arena_new(&world->arena, struct workers);
	*world->workers = (struct workers){.n = n_workers,
		.receive = receive,
		.list = arena_array(&world->arena, struct worker, (size_t)world->n_validators * n_workers),
		.bytes_sent = arena_array(&world->arena, uint64_t, world->n_validators)};
	world->detours = true;
}

void workers_verify(struct world *world, has_requests_in *has_requests, bool by_macs)
{
	assert(world->workers != NULL);
	world->workers->has_requests = has_requests;
	world->workers->verifies_macs = by_macs;
}

sim_time worker_depart(struct node *node, const struct message *copy)
{
	struct world *world = node->world;
	if (node->id >= world->n_validators) {
		return world->now;
	}
	const struct port *port = &world->ports[node->id];
	struct worker *worker = worker_at(world, node->id, message_worker(copy));
	sim_time sent_at = thread_work(&worker->sends, node, world->now, port->costs->send_ns, 1);
	sim_time takes_ns = card_transmit_ns(world, port, copy->size_bytes);
	world->workers->bytes_sent[node->id] += copy->size_bytes;
	worker->transmitted_ns = sim_time_add(worker->transmitted_ns, takes_ns);
	worker->egress_until = sim_time_add(later_of(sent_at, worker->egress_until), takes_ns);
	return worker->egress_until;
}

static uint32_t n_cores_of(const struct port *port)
{
	return port->cores != NULL ? port->cores->n : 1;
}

/* Returns the time at which the worker has verified the requests in a copy that it has received at `received_ns`. The cores
 * share the work, but one signature cannot be split among them. Copies with requests keep their order, and others,
 * such as acknowledgements, overtake them. */
static sim_time verified_at(struct world *world, uint32_t whom, const struct message *copy, sim_time received_ns)
{
	uint64_t n = 0;
	struct node *node = &world->nodes[whom];
	if (!world->workers->has_requests(node, copy, &n)) {
		return received_ns;
	}
	const struct port *port = &world->ports[whom];
	struct worker *worker = worker_at(world, whom, message_worker(copy));
	const uint64_t n_cores = n_cores_of(port);
	const sim_time each_ns = world->workers->verifies_macs ? port->costs->mac_ns : port->costs->verify_client_ns;
	const sim_time shared_at = thread_work(
		&worker->verifies, node, received_ns, delay_of((double)each_ns * (double)n / (double)n_cores), 0);
	const sim_time alone_ns = times_or_never(each_ns, (n + n_cores - 1) / n_cores);
	const sim_time alone_at = sim_time_add(received_ns, work_ns(node, received_ns, alone_ns, 0));
	worker->verified_at = later_of(worker->verified_at, later_of(shared_at, alone_at));
	return worker->verified_at;
}

/* The time at which a validator's worker can handle a copy that arrives now. */
static sim_time received_at(struct world *world, uint32_t whom, const struct message *copy, uint32_t n_sharing)
{
	const struct port *port = &world->ports[whom];
	struct worker *worker = worker_at(world, whom, message_worker(copy));
	sim_time at = world->now;
	if (world->ns_per_byte > 0) {
		sim_time sent_for_ns = copy->from < world->n_validators ? wire_ns(&world->ports[copy->from], copy->size_bytes)
																: 0;
		const sim_time first_ns = at - times_or_never(sent_for_ns, n_sharing);
		at = card_book(world, &worker->card, &worker->ingress_until, first_ns, wire_ns(port, copy->size_bytes));
	}
	at = thread_work(
		&worker->receives, &world->nodes[whom], at, receive_ns(world, port->costs, copy), message_weight(world, copy));
	return world->workers->has_requests == NULL ? at : verified_at(world, whom, copy, at);
}

void worker_arrive(struct world *world, uint32_t whom, uint32_t index)
{
	struct packet *packet = packet_at(world, index);
	assert(packet->remaining == 1);
	if (net_takes(world, whom, index)) {
		return;
	}
	const uint32_t n_sharing = packet_n_sharing(packet);
	packet->next_free = world->nodes[whom].n_downs & DOWNS_MASK;
	if (whom < world->n_validators) {
		queue_push(&world->traffic->queue, received_at(world, whom, &packet->message, n_sharing),
			handle_make(EVENT_WORKER_HANDLE, whom, index));
	} else {
		worker_handle(world, whom, index);
	}
}

void worker_handle(struct world *world, uint32_t whom, uint32_t index)
{
	if (packet_at(world, index)->next_free != (world->nodes[whom].n_downs & DOWNS_MASK)) {
		net_lose(world, whom, index);
	} else if (!world_keeps(world, EVENT_WORKER_HANDLE, whom, index)) {
		net_give_to(world, whom, index, world->workers->receive);
	}
}

void workers_crash(struct world *world, uint32_t validator)
{
	for (uint32_t i = 0; i < world->workers->n; i++) {
		struct worker *worker = worker_at(world, validator, i);
		thread_stop(&worker->receives, world->now);
		thread_stop(&worker->sends, world->now);
		thread_stop(&worker->verifies, world->now);
		worker->verified_at = world->now;
	}
}

void workers_stop_sending(struct world *world, uint32_t validator)
{
	for (uint32_t i = 0; i < world->workers->n; i++) {
		struct worker *worker = worker_at(world, validator, i);
		if (worker->egress_until > world->now) {
			worker->egress_until = world->now;
		}
	}
}

double worker_busy_share(const struct world *world, uint32_t validator, uint32_t worker)
{
	const struct worker *machine = worker_at(world, validator, worker);
	const sim_time inbound_ns = later_of(machine->receives.busy_ns, machine->verifies.busy_ns);
	return busier_share(world, (double)inbound_ns, (double)machine->sends.busy_ns);
}

double worker_card_busy_share(const struct world *world, uint32_t validator, uint32_t worker)
{
	const struct worker *machine = worker_at(world, validator, worker);
	return busier_share(world, (double)machine->transmitted_ns, (double)machine->card.received_ns);
}

struct workers_use workers_use(const struct world *world, uint32_t validator)
{
	struct workers_use use = {0};
	if (world->workers == NULL || validator >= world->n_validators) {
		return use;
	}
	use.bytes_sent = world->workers->bytes_sent[validator];
	for (uint32_t i = 0; i < world->workers->n; i++) {
		const struct worker *worker = worker_at(world, validator, i);
		use.busy_ns = sim_time_add(use.busy_ns, sim_time_add(worker->receives.busy_ns, worker->sends.busy_ns));
		use.thread_ns = later_of(use.thread_ns, later_of(worker->receives.busy_ns, worker->sends.busy_ns));
		use.busy_ns = sim_time_add(
			use.busy_ns, times_or_never(worker->verifies.busy_ns, n_cores_of(&world->ports[validator])));
		use.thread_ns = later_of(use.thread_ns, worker->verifies.busy_ns);
		use.card_ns = later_of(use.card_ns, later_of(worker->transmitted_ns, worker->card.received_ns));
	}
	return use;
}
