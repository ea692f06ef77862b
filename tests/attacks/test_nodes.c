/* Attacks on nodes, one copy at a time: what each withholds, puts off, changes or adds, and that it leaves
 * everything else alone. */
#include "attacks/attack.h"
#include "engine/world.h"
#include "settings.h"
#include "attacks/builtin.h"
#include "add_plugins.h"

ADD_PLUGINS(attack_registry, builtin_attacks);

#define N 7

/* What an attack may do with a copy (struct attack_hands); each is counted. */
enum hand { PROPOSE, VOTE, VOTE_TWICE, CLAIM, BEND, CAMPAIGN, ACKNOWLEDGE, INFLATE, MISINFORM, SEND, HANDS };

struct calls {
	int n[HANDS];
	enum certificate_bend how; /* of the last bend */
	uint32_t version;          /* of the last proposal or vote */
	bool refuses;              /* proposals */
	uint32_t sent_to;
	struct message sent;
};

static struct calls *count(struct attack_copy *copy, enum hand hand)
{
	struct calls *calls = copy->context;
	calls->n[hand]++;
	return calls;
}

static bool propose(struct attack_copy *copy, uint32_t version)
{
	struct calls *calls = count(copy, PROPOSE);
	calls->version = version;
	return !calls->refuses;
}

static void vote(struct attack_copy *copy, uint32_t version)
{
	count(copy, VOTE)->version = version;
}

static void send_more(struct attack_copy *copy, uint32_t to, const struct message *content)
{
	struct calls *calls = count(copy, SEND);
	calls->sent_to = to;
	calls->sent = *content;
}

static void bend(struct attack_copy *copy, enum certificate_bend how)
{
	count(copy, BEND)->how = how;
}

static bool campaign(struct attack_copy *copy, struct message *call, uint64_t after, uint64_t ahead)
{
	call->view = after + ahead;
	return count(copy, CAMPAIGN) != NULL;
}

#define COUNTED(name, hand, ...) \
	static void name(struct attack_copy *copy __VA_OPT__(, ) __VA_ARGS__) \
	{ \
		count(copy, hand); \
	}
COUNTED(vote_twice, VOTE_TWICE)
COUNTED(claim, CLAIM)
COUNTED(acknowledge, ACKNOWLEDGE, uint64_t ahead)
COUNTED(inflate, INFLATE, uint64_t by)
COUNTED(misinform, MISINFORM)

static const struct attack_hands hands = {
	propose, vote, vote_twice, claim, bend, campaign, acknowledge, inflate, misinform, send_more};

struct fixture {
	struct arena arena;
	struct plugin_value attack;
	struct node node;
	struct message message;
	struct random_stream stream;
	struct calls calls;
	sim_time now;
	void *memory;
};

static struct fixture *open_attack(const char *name)
{
	struct fixture *f = calloc(1, sizeof(*f));
	f->attack = plugin_make(&f->arena, &attack_registry, "%s", name);
	const struct attack *attack = (const void *)f->attack.plugin;
	f->node = (struct node){.id = 0, .n_validators = N};
	f->stream = random_stream_make(1, RANDOM_ATTACK, 0);
	f->memory = arena_alloc(&f->arena, attack->memory_size + 1);
	return f;
}

static void close_attack(struct fixture **f)
{
	arena_finish(&(*f)->arena);
	free(*f);
}

#define ATTACK(f, name) struct fixture *f __attribute__((cleanup(close_attack))) = open_attack(name)

static struct attack_copy tamper(struct fixture *f, enum message_role role, uint32_t to, uint32_t group)
{
	struct attack_copy copy = {
		.node = &f->node,
		.message = &f->message,
		.to = to,
		.role = role,
		.group = group,
		.now = f->now,
		.auto_delay_ns = 77,
		.memory = f->memory,
		.stream = &f->stream,
		.hands = &hands,
		.context = &f->calls,
	};
	((const struct attack *)(const void *)f->attack.plugin)->tamper(f->attack.settings, &copy);
	return copy;
}

static int n_calls(const struct fixture *f)
{
	int sum = 0;
	for (int i = 0; i < HANDS; i++) {
		sum += f->calls.n[i];
	}
	return sum;
}

#define ROLES (ROLE_CLIENT + 1)

/* Which hand each attack uses on messages of which role, and on no others. */
TEST(test_hands)
{
	enum { PROPOSALS = 1 << ROLE_PROPOSAL, VOTES = 1 << ROLE_VOTE, CLIENTS = 1 << ROLE_CLIENT };
	static const struct {
		const char *name;
		enum hand hand;
		unsigned roles;
		int version; /* said to group 1; -1: none */
	} cases[] = {{"equivocate", PROPOSE, PROPOSALS, 1}, {"equivocate", VOTE, VOTES, 1},
		{"lying-leader", PROPOSE, PROPOSALS, 1}, {"lying-leader", VOTE, VOTES, 1}, {"collude", VOTE, VOTES, 1},
		{"double-vote", VOTE_TWICE, VOTES, -1}, {"forge-certificate", CLAIM, 1 << ROLE_CERTIFICATE, -1},
		{"false-ack", ACKNOWLEDGE, VOTES, -1}, {"inflate-term", INFLATE, (1 << ROLES) - 1 - CLIENTS, -1},
		{"false-reply", MISINFORM, CLIENTS, -1}};
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		ATTACK(f, cases[i].name);
		bool says_versions = cases[i].version >= 0 && strcmp(cases[i].name, "collude") != 0;
		for (int role = ROLE_OTHER; role < ROLES; role++) {
			f->calls = (struct calls){0};
			bool used = (cases[i].roles >> role & 1) != 0;
			assert_false(tamper(f, role, role == ROLE_CLIENT ? N : 3, 1).withheld);
			assert_int_equal(f->calls.n[cases[i].hand], used);
			assert_int_equal(n_calls(f), used || (says_versions && (role == ROLE_PROPOSAL || role == ROLE_VOTE)));
			assert_true(!used || cases[i].version < 0 || f->calls.version == (uint32_t)cases[i].version);
		}
	}
}

TEST(test_omissions)
{
	ATTACK(silent, "silent");
	ATTACK(withhold, "withhold");
	ATTACK(slow, "slow-primary");
	ATTACK(selective, "selective to=[2,5]");
	sim_time *delay = setting(slow->attack, "delay", PARAM_DURATION);
	for (int role = ROLE_OTHER; role < ROLES; role++) {
		assert_true(tamper(silent, role, 3, 0).withheld);
		assert_true(tamper(silent, role, N, 0).withheld); /* a client */
		assert_true(tamper(withhold, role, 3, 0).withheld == (role == ROLE_VOTE));
		assert_false(tamper(selective, role, 2, 0).withheld);
		assert_true(tamper(selective, role, 3, 0).withheld);
		assert_false(tamper(selective, role, 5, 0).withheld);
		assert_false(tamper(selective, role, N, 0).withheld);
		*delay = PARAM_AUTO_VALUE;
		assert_int_equal(tamper(slow, role, 3, 0).delay_ns, role == ROLE_PROPOSAL ? 77 : 0);
		*delay = 5;
		assert_int_equal(tamper(slow, role, 3, 0).delay_ns, role == ROLE_PROPOSAL ? 5 : 0);
		assert_false(tamper(slow, role, 3, 0).withheld);
	}
	assert_int_equal(n_calls(silent) + n_calls(withhold) + n_calls(slow) + n_calls(selective), 0);
	const struct attack *attack = (const void *)slow->attack.plugin;
	assert_false(attack->needs(slow->attack.settings) & NEEDS_PATIENCE);
	*delay = PARAM_AUTO_VALUE;
	assert_true(attack->needs(slow->attack.settings) & NEEDS_PATIENCE);
}

/* In no group: the true batch; and a vote for what went there. */
TEST(test_equivocation_without_a_group)
{
	static const char *const names[] = {"equivocate", "lying-leader"};
	for (int i = 0; i < 2; i++) {
		ATTACK(f, names[i]);
		f->calls.version = 9;
		tamper(f, ROLE_PROPOSAL, 3, VERSION_GIVEN);
		assert_int_equal(f->calls.version, 0);
		tamper(f, ROLE_VOTE, 3, VERSION_GIVEN);
		assert_int_equal(f->calls.version, VERSION_GIVEN);
		f->calls.refuses = true;
		assert_true(tamper(f, ROLE_PROPOSAL, 3, 1).withheld);
	}
}

TEST(test_stale_certificates)
{
	ATTACK(f, "forge-certificate");
	/* With the second certificate the first one goes out again, to the same node. */
	*(bool *)setting(f->attack, "stale", PARAM_BOOL) = true;
	f->calls = (struct calls){0};
	for (uint32_t number = 10; number < 12; number++) {
		f->message = (struct message){.number = number, .view = number};
		for (uint32_t to = 1; to < N; to++) {
			assert_false(tamper(f, ROLE_CERTIFICATE, to, 0).withheld);
			assert_int_equal(n_calls(f), number == 10 ? 0 : to);
			assert_int_equal(f->calls.sent_to, number == 10 ? 0 : to);
			assert_int_equal(f->calls.sent.view, number == 10 ? 0 : 10);
		}
	}
}

/* What is left out of which certificates, for whom; and each of the others to the words that it is about. */
TEST(test_certificates_bent)
{
	ATTACK(f, "bend-certificate");
	int *how = setting(f->attack, "how", PARAM_CHOICE);
	for (*how = 0; *how < 3; ++*how) {
		for (int role = ROLE_OTHER; role < ROLES; role++) {
			for (uint32_t group = 0; group < 4; group++) {
				f->calls = (struct calls){0};
				assert_false(tamper(f, role, 3, group).withheld);
				bool bent = (role == ROLE_CERTIFICATE || role == ROLE_PROPOSAL) && (*how < 2 || group > 0);
				assert_int_equal(n_calls(f), bent);
				assert_int_equal(f->calls.n[BEND], bent);
				enum certificate_bend wanted = *how == 1 || (*how == 2 && group == 2) ? BEND_OLDER : BEND_OMIT;
				assert_int_equal(f->calls.how, bent ? wanted : BEND_OMIT);
			}
		}
	}
}

/* All the others are called upon, once in `every`, each time for a later view. */
TEST(test_campaigns)
{
	ATTACK(f, "campaign");
	*(sim_time *)setting(f->attack, "every", PARAM_DURATION) = 10;
	*(int64_t *)setting(f->attack, "ahead", PARAM_INT) = 3;
	for (f->now = 0; f->now < 100; f->now++) {
		tamper(f, ROLE_OTHER, 1, 0);
		assert_int_equal(f->calls.n[CAMPAIGN], f->now / 10 + 1);
		assert_int_equal(f->calls.n[SEND], (N - 1) * f->calls.n[CAMPAIGN]);
		assert_int_equal(f->calls.sent.view, 3 * f->calls.n[CAMPAIGN]);
	}
}

/* Bad for those named, and only where there is a MAC to be bad. */
TEST(test_bad_macs)
{
	ATTACK(f, "bad-macs to=[2,4]");
	for (uint32_t i = 1; i < N; i++) {
		for (int mac = 0; mac < 2; mac++) {
			f->message = (struct message){.flags = mac ? MESSAGE_MACS : 0};
			assert_false(tamper(f, ROLE_VOTE, i, 0).withheld);
			assert_int_equal((f->message.flags & MESSAGE_FORGED) != 0, mac && (i == 2 || i == 4));
		}
	}
}

TEST(test_censor)
{
	ATTACK(f, "censor");
	const struct attack *attack = (const void *)f->attack.plugin;
	static const uint32_t named[] = {3, NODE_CLIENT + 1};
	struct node_list *of = setting(f->attack, "of", PARAM_NODES);
	*of = (struct node_list){.n = 2, .nodes = named, .given = true};
	*(int64_t *)setting(f->attack, "item", PARAM_INT) = 9;
	for (uint32_t i = 0; i < 5; i++) {
		for (uint64_t item = 0; item < 12; item++) {
			struct attack_request validator = {i, item}, client = {NODE_CLIENT + i, item};
			assert_int_equal(attack->ignores(f->attack.settings, &validator), i == 3 || item == 9);
			assert_int_equal(attack->ignores(f->attack.settings, &client), i == 1 || item == 9);
		}
	}
}

TEST(test_replay)
{
	ATTACK(f, "replay");
	double *probability = setting(f->attack, "probability", PARAM_REAL);
	*probability = 1;
	for (uint64_t i = 0; i < 2000; i++) {
		uint32_t to = 1 + (uint32_t)(i % 6);
		f->message = (struct message){.view = i, .instance = to};
		assert_false(tamper(f, ROLE_VOTE, to, 0).withheld);
		assert_int_equal(f->calls.n[SEND], i); /* there is nothing old at first */
		if (i > 0) {
			/* What went there, unchanged, of the last 256. */
			assert_int_equal(f->calls.sent.instance, f->calls.sent_to);
			assert_true(f->calls.sent.view < i && f->calls.sent.view + 256 >= i);
		}
	}
	*probability = .25;
	f->calls = (struct calls){0};
	for (int i = 0; i < 10000; i++) {
		tamper(f, ROLE_OTHER, 1, 0);
		tamper(f, ROLE_CLIENT, N, 0); /* never to clients, nor of what went to them */
		assert_true(f->calls.sent_to < N);
	}
	assert_near(f->calls.n[SEND] / 10000., .25, 3 * sqrt(.25 * .75 / 10000));
}

TEST(test_nobody_has_lied)
{
	SCOPED(arena, arena) = {0};
	struct versions *versions = versions_create(&arena, N, NULL);
	assert_null(versions_find(versions, 0, 0, 0, 1));
	assert_null(versions_find(versions, 99, 3, VERSION_GIVEN, 1));
	/* The true batch needs nothing made. */
	struct batch batch = {.digest = 5};
	struct node node = {.n_validators = N};
	assert_ptr_equal(versions_give(versions, &node, 9, 2, &batch, 0, 4), &batch);
	assert_ptr_equal(versions_find(versions, 9, 2, VERSION_GIVEN, 4), &batch);
	assert_ptr_equal(versions_find(versions, 9, 2, 0, 1), &batch);
	assert_null(versions_find(versions, 9, 2, 1, 4)); /* not made */
	assert_null(versions_find(versions, 9, 3, 0, 4)); /* another view */
	assert_null(versions_find(versions, 8, 2, 0, 4));
	/* Of nothing there is one version. */
	assert_ptr_equal(versions_give(versions, &node, 9, 2, &batch, 3, 5), &batch);
}

static uint32_t bytes(const struct node *node, transaction_id transaction)
{
	return 10 + transaction;
}

/* Transactions 7 and 9 wait. */
static transaction_id another(const struct node *node, transaction_id than, uint32_t skip)
{
	static const transaction_id waiting[] = {7, 9};
	for (int i = 0; i < 2; i++) {
		if (waiting[i] != than && skip-- == 0) {
			return waiting[i];
		}
	}
	return TRANSACTION_NONE;
}

TEST(test_versions)
{
	static const struct host_ops ops = {.transaction_bytes = bytes};
	SCOPED(arena, arena) = {0};
	SCOPED(world, world) = {.ops = &ops};
	struct node one = {.world = &world, .id = 1, .n_validators = N};
	struct node two = {.world = &world, .id = 2, .n_validators = N};
	struct versions *versions = versions_create(&arena, N, another);
	static const transaction_id three[] = {4, 5, 6}, single[] = {7};
	const struct batch *honest = node_batch(&one, three, 3);
	for (uint32_t version = 0; version < 5; version++) {
		const struct batch *batch = versions_give(versions, &one, 3, 0, honest, version, version);
		assert_int_equal(batch->n, 3);
		assert_int_equal(batch->size_bytes, honest->size_bytes);
		assert_true((batch->digest == honest->digest) == (version % 3 == 0));
		for (uint32_t i = 0; i < 3; i++) {
			assert_int_equal(batch->transactions[i], three[(i + version) % 3]);
		}
		/* Once: whoever tells it, whatever it believes. */
		assert_ptr_equal(versions_give(versions, &two, 3, 0, NULL, version, 5), batch);
		assert_ptr_equal(versions_find(versions, 3, 0, version, 6), batch);
		assert_ptr_equal(versions_find(versions, 3, 0, VERSION_GIVEN, version), batch);
		assert_ptr_equal(versions_find(versions, 3, 0, VERSION_GIVEN, 5), batch);
	}
	/* Of one: others that wait, then nothing. */
	honest = node_batch(&one, single, 1);
	const struct batch *batch = versions_give(versions, &one, 4, 2, honest, 1, 1);
	assert_int_equal(batch->n, 1);
	assert_int_equal(batch->transactions[0], 9);
	batch = versions_give(versions, &one, 4, 2, honest, 2, 1);
	assert_int_equal(batch->n, 0);
	assert_int_equal(batch->digest, 0);
	/* In another view the same again, anew. */
	assert_null(versions_find(versions, 4, 3, 1, 1));
	batch = versions_give(versions, &one, 4, 3, honest, 1, 1);
	assert_int_equal(batch->transactions[0], 9);
	assert_ptr_not_equal(batch, versions_find(versions, 4, 2, 1, 1));
}

TEST(test_groups)
{
	static const char *const names[] = {"equivocate", "collude", "lying-leader", "twins"};
	static const uint32_t one[] = {1}, two[] = {2}, three[] = {3};
	const struct node_list lists[] = {
		{1, one, false, true}, {1, two, false, true}, {1, three, false, true}, {0, NULL, false, true}};
	const struct shape shape = {.n_validators = N};
	for (int i = 0; i < 4; i++) {
		ATTACK(f, names[i]);
		struct attack_common *common = f->attack.settings;
		*common = (struct attack_common){.fraction = .3, .count = -1, .until_ns = SIM_NEVER};
		struct node_groups *groups = setting(f->attack, "groups", PARAM_GROUPS);
		const char *param = NULL;
		char error[256];
		for (size_t n = 0; n <= 4; n++) {
			*groups = (struct node_groups){n, lists};
			bool good = n == 0 || n == 2 || (n == 3 && i != 3);
			assert_true(f->attack.plugin->finish(common, &shape, &param, error) == good);
			if (!good) {
				assert_string_equal(param, "groups");
			}
		}
		/* Whoever leads may attack; but nobody becomes twins half-way. */
		*groups = (struct node_groups){0};
		common->fraction = common->count = -1;
		common->nodes = (struct node_list){.leader = true, .given = true};
		assert_true(f->attack.plugin->finish(common, &shape, &param, error) == (i != 3));
	}
}
